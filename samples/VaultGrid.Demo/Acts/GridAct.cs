namespace VaultGrid.Demo;

/// <summary>From processes to clusters.</summary>
internal static class GridAct
{
    public static async Task PlayAsync(Stage stage)
    {
        var (grid, narrator) = (stage.Grid, stage.Narrator);
        narrator.Act("The grid comes up");
        await grid.StartAsync(stage.Cancellation);
        narrator.Done($"{grid.Nodes.Count} enclaves answer at their sockets, the relay at {grid.Address.Authority} (mutual TLS 1.3)");

        narrator.Act("Every node makes its device key (D), asks for a certificate, and is pinned to the Root CA and the administrators");
        await grid.CertifyAsync(stage.Cancellation);
        await grid.FormClustersAsync(stage.Cancellation);
        narrator.Done($"{grid.Nodes.Count} nodes are certified; administrators approved who belongs to which cluster");
    }

    public static PathPattern Pattern(string text) =>
        PathPattern.TryParse(text, out var pattern) ? pattern : throw new InvalidOperationException("A fixed pattern.");
}
