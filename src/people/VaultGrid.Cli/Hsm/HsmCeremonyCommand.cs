namespace VaultGrid.Cli.Hsm;

/// <summary>Shows how far a ceremony has come.</summary>
internal sealed class HsmCeremonyCommand()
    : LeafCommand(
        "ceremony",
        "Show how far a generation, refresh, resharing or repair has come, and who is blamed",
        "vaultgrid hsm ceremony 0x…"
    )
{
    private readonly Argument<string> _ceremony = Inputs.Argument("CEREMONY", "The ceremony's hash: for an approved request the request's");

    protected override async Task<Report> RunAsync(Invocation run) =>
        Hash256.TryParse(run.Get(_ceremony), out var hash)
            ? HsmText.Ceremony(await run.Grid.SharedKeys.GetCeremonyAsync(hash, run.Cancellation).OrEnd())
            : throw CommandEndedException.Usage($"'{run.Get(_ceremony)}' is not a hash: expected 0x and 64 lower-case hex digits");
}
