using System.Diagnostics;
using System.Globalization;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// The chain is the judge. The scripts of tests/independent/judge draw rules and requests, an enclave decides, and a real node runs
/// what was signed. No silo stands between them: its checks would hide a missing one of the enclave's.
/// </summary>
[ByChance]
public sealed class ChainJudgeTests(RegtestNode bitcoin) : IClassFixture<RegtestNode>
{
    [Fact]
    public Task Signed_ethereum_requests_do_what_was_shown_and_stay_within_the_rules() => JudgeAsync("ethereum.mjs", Soak.Rounds(30));

    [Fact]
    public Task Any_bitcoin_transaction_made_of_given_signatures_does_what_was_shown_and_stays_within_the_rules()
    {
        bitcoin.Need();
        return JudgeAsync("bitcoin.mjs", Soak.Rounds(20), bitcoin.Url.ToString(), bitcoin.CookieFile);
    }

    [Fact]
    public Task Signed_solana_messages_do_what_was_shown_and_stay_within_the_rules() =>
        JudgeAsync(StartSharedAsync, "solana.mjs", Soak.Rounds(6), []);

    [Fact]
    public Task What_exchanges_send_on_solana_is_read_as_the_runtime_runs_it() =>
        JudgeAsync(StartSharedAsync, "solana-exchange.mjs", 1, []);

    // No node of Tron runs here, so this one is judged by what its builder was asked for.
    [Fact]
    public Task Tronweb_agrees_with_what_was_shown_and_signed() => JudgeAsync("tron.mjs", Soak.Rounds(20));

    [Fact]
    public Task Transactions_under_one_approval_exclude_each_other() =>
        JudgeAsync("one-approval.mjs", Soak.Rounds(36), "ethereum", "bitcoin", "tron");

    [Fact]
    public Task Solana_transactions_under_one_approval_exclude_each_other() =>
        JudgeAsync(StartSharedAsync, "one-approval.mjs", Soak.Rounds(24), ["solana"]);

    private static async Task<IJudgedKeys> StartSharedAsync(Random random) => new JudgedSharedKeys(await SharedGrid.StartAsync(), random);

    private static Task JudgeAsync(string script, int rounds, params string[] more) =>
        JudgeAsync(_ => JudgedClusterKeys.StartAsync(), script, rounds, more);

    // The script asks on its standard output, one line at a time, and reports on its standard error.
    private static async Task JudgeAsync(Func<Random, Task<IJudgedKeys>> start, string script, int rounds, string[] more)
    {
        var random = Seeded.New(out var seed);
        await using var keys = await start(random);
        var enclave = new JudgedEnclave(keys);
        string[] arguments = [script, random.Next().ToString(CultureInfo.InvariantCulture), rounds.ToString(CultureInfo.InvariantCulture)];
        using var judge = Process.Start(
            new ProcessStartInfo("node", [.. arguments, .. more])
            {
                WorkingDirectory = Repository.PathOf("tests", "independent", "judge"),
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;
        var report = judge.StandardError.ReadToEndAsync();
        try
        {
            while (await judge.StandardOutput.ReadLineAsync() is { } question)
                await judge.StandardInput.WriteLineAsync(await enclave.AnswerAsync(question));
        }
        finally
        {
            judge.StandardInput.Close();
            await judge.WaitForExitAsync();
        }

        TestContext.Current.TestOutputHelper?.WriteLine(await report);
        Assert.True(judge.ExitCode == 0, $"{seed}\n{await report}");
    }
}
