using System.Diagnostics;

namespace VaultGrid.Testing;

/// <summary>What a command said.</summary>
public sealed record CommandResult(int ExitCode, string Output, string Error);

/// <summary>Runs a command to its end.</summary>
public static class Command
{
    public static async Task<CommandResult> RunAsync(
        string program,
        IEnumerable<string> arguments,
        string? folder = null,
        byte[]? input = null
    )
    {
        var start = new ProcessStartInfo(program, arguments)
        {
            WorkingDirectory = folder ?? Environment.CurrentDirectory,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using var process = Process.Start(start) ?? throw new InvalidOperationException($"{program} could not be started");
        var output = process.StandardOutput.ReadToEndAsync();
        var error = process.StandardError.ReadToEndAsync();
        if (input is not null)
            await process.StandardInput.BaseStream.WriteAsync(input);
        process.StandardInput.Close();
        await process.WaitForExitAsync();
        var result = new CommandResult(process.ExitCode, await output, await error);

        // Many tests assert only on the exit code, so their failure wouldn't name the cause.
        if (result.ExitCode != 0 && Prerequisite.MissingIn(result.Error) is { } missing)
            Assert.Skip(missing.SkipReason);
        return result;
    }
}
