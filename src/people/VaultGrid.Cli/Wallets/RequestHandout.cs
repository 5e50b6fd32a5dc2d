using VaultGrid.Cli.Files;
using VaultGrid.Client;

namespace VaultGrid.Cli.Wallets;

/// <summary>Gives approvers the request that was compared, and never one that is fetched again.</summary>
internal static class RequestHandout
{
    /// <summary>Tells its hash, and writes it out with its document where a path is given.</summary>
    public static async Task GiveAsync<T>(Invocation run, VerifiedOrder<T> ordered, string? path)
    {
        foreach (var warning in ordered.Warnings)
            run.Screen.Progress($"warning: {warning}");
        if (ordered.Request is not { } request)
            return;
        run.Screen.Progress($"the request was compared; approvers must see the hash {request.Hash}");
        if (path is null)
            return;

        var files = new OutputFiles().AddUnlessWritten(path, request.Utf8.Span);
        if (!ordered.Document.IsEmpty)
            files.AddUnlessWritten(RequestFile.DocumentPath(path, request.Request), ordered.Document.Span);
        files.Write();
        InForceFile.Write(run, path, (await ReadingContext.AskAsync(run.Grid, request.Request, run.Cancellation)).InForce);
        run.Screen.Progress($"each administrator runs: vaultgrid approve {path} --admin-cert FILE --admin-key FILE --submit");
    }
}
