using System.Diagnostics;
using System.Text.Json;

namespace VaultGrid.Testing;

/// <summary>
/// Asks a library that shares no code with VaultGrid, in a process of its own (tests/vectors, the files that end in -live.mjs).
/// </summary>
public static class OtherLibrary
{
    /// <summary>Hands the questions over and answers one for one; skips the test where the library isn't installed.</summary>
    public static async Task<JsonElement[]> AskAsync(
        string script,
        string package,
        IReadOnlyList<object> questions,
        CancellationToken cancellationToken
    )
    {
        var folder = Repository.PathOf("tests", "vectors");
        Assert.SkipUnless(
            Directory.Exists(Repository.PathOf("tests", "node_modules", package)),
            $"{package} is not installed (eng/setup test)"
        );
        var start = new ProcessStartInfo("node", script)
        {
            WorkingDirectory = folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        };
        using var node = Process.Start(start)!;
        var answered = JsonSerializer.DeserializeAsync<JsonElement[]>(node.StandardOutput.BaseStream, cancellationToken: cancellationToken);
        await node.StandardInput.BaseStream.WriteAsync(JsonSerializer.SerializeToUtf8Bytes(questions), cancellationToken);
        node.StandardInput.Close();
        var answers = await answered;
        await node.WaitForExitAsync(cancellationToken);
        Assert.Equal(0, node.ExitCode);
        Assert.Equal(questions.Count, answers!.Length);
        return answers;
    }
}
