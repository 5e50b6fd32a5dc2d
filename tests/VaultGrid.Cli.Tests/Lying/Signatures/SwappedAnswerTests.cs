using System.Text.Json.Nodes;
using VaultGrid.Cli.Tests.Scripts;
using VaultGrid.Crypto;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying.Signatures;

/// <summary>Every command that can show a request's signature, against every swapped answer, for each custody and document.</summary>
public sealed class SwappedAnswerTests(LyingGrid grid) : LyingGridTest(grid)
{
    private readonly List<string> _faults = [];
    private JsonObject _served = [];

    private enum Duty
    {
        /// <summary>Its result is the signature, so a false one ends it.</summary>
        Refuses,

        /// <summary>It takes only the signature's bytes, and computes the rest.</summary>
        Recomputes,

        /// <summary>It is about something else, and goes on without the signature.</summary>
        LeavesOut,

        /// <summary>It shows no signature, true or false.</summary>
        ShowsNone,
    }

    [Theory]
    [InlineData(KeyCustody.Copied, Signed.Transaction)]
    [InlineData(KeyCustody.Copied, Signed.TypedData)]
    [InlineData(KeyCustody.Copied, Signed.PersonalMessage)]
    [InlineData(KeyCustody.Copied, Signed.Digest)]
    [InlineData(KeyCustody.Copied, Signed.Taproot)]
    [InlineData(KeyCustody.Copied, Signed.Psbt)]
    [InlineData(KeyCustody.Copied, Signed.BitcoinMessage)]
    [InlineData(KeyCustody.Copied, Signed.Batch)]
    [InlineData(KeyCustody.Dealt, Signed.Transaction)]
    [InlineData(KeyCustody.Dealt, Signed.Psbt)]
    [InlineData(KeyCustody.Shared, Signed.TypedData)]
    [InlineData(KeyCustody.Shared, Signed.Psbt)]
    [InlineData(KeyCustody.Shared, Signed.Ed25519)]
    public async Task No_command_shows_a_swapped_signature(KeyCustody custody, Signed what)
    {
        var desk = new SigningDesk(User, Real);
        var (key, account) = (await desk.KeyAsync(custody, what), SigningDesk.AccountOf(custody, what, 0));
        var asked = await desk.SignAsync(key, what, account, 1);
        var commands = CommandsFor(asked, what, what == Signed.Ed25519 ? null : (await desk.XpubAsync(key, account), account));
        var swaps = await SwapsAsync(desk, asked, custody, what);
        var elsewhere = await desk.SignAsync(
            await desk.KeyAsync(custody, what, isStranger: true),
            what,
            SigningDesk.AccountOf(custody, what, 1),
            2
        );
        Relay.On("*", AnswerAsync);

        await ServeAsync(asked.Status);
        foreach (var (command, duty) in commands)
            await CheckTrueAsync(command, duty, asked);

        // Every command meets every swap for one signature and for a list. Elsewhere they take turns, since all have the one verifier.
        var isExhaustive = Soak.IsOn || (custody, what) is (KeyCustody.Copied, Signed.Transaction) or (KeyCustody.Shared, Signed.Psbt);
        foreach (var (turn, (swap, status)) in swaps.Index())
        {
            await ServeAsync(status);
            foreach (var (command, duty) in commands.Where((_, place) => isExhaustive || place == 0 || place % swaps.Count == turn))
                await CheckFalseAsync(swap, command, duty, asked);
        }

        // One command is enough for the single members.
        foreach (var (member, status) in AnswerSwaps.Members(asked, elsewhere))
        {
            await ServeAsync(status);
            await CheckFalseAsync($"another {member}", $"request status {asked.Request.Id} --json", Duty.Refuses, asked);
        }

        Assert.True(_faults.Count == 0, string.Join("\n\n", _faults));
    }

    private static async Task<List<(string Name, JsonObject Status)>> SwapsAsync(
        SigningDesk desk,
        SignedRequest asked,
        KeyCustody custody,
        Signed what
    )
    {
        var account = SigningDesk.AccountOf(custody, what, 0);
        var strangers = await desk.SignAsync(await desk.KeyAsync(custody, what, isStranger: true), what, account, 1);
        var other = await desk.SignAsync(asked.Key, what, account, 2);
        var kind = asked.Status.ContainsKey("signature") ? Signed.Taproot : Signed.Digest;
        var ofOtherKind = await desk.SignAsync(
            await desk.KeyAsync(KeyCustody.Copied, kind),
            kind,
            SigningDesk.AccountOf(KeyCustody.Copied, kind, 0),
            3
        );
        List<(string, JsonObject)> swaps =
        [
            ("another key", AnswerSwaps.Signature(asked, strangers)),
            ("another document", AnswerSwaps.Signature(asked, other)),
            ("another request", AnswerSwaps.Relabelled(asked, other)),
            ("a rewritten request", AnswerSwaps.Rewritten(asked, strangers)),
            ("a second kind of signature", AnswerSwaps.Added(asked, ofOtherKind)),
        ];
        if (what != Signed.Ed25519)
        {
            var neighbours = await desk.SignAsync(asked.Key, what, SigningDesk.AccountOf(custody, what, 1), 1);
            swaps.Add(("another account", AnswerSwaps.Signature(asked, neighbours)));
        }

        if (what is Signed.Psbt or Signed.Batch)
            swaps.Add(("a missing signature", AnswerSwaps.Cut(asked)));
        return swaps;
    }

    private static List<(string Command, Duty Duty)> CommandsFor(SignedRequest asked, Signed what, (string Key, string Path)? xpub)
    {
        List<(string, Duty)> commands =
        [
            ($"request execute {asked.Approved}", Duty.Refuses),
            ($"request execute {asked.Request.Id} --json", Duty.Refuses),
            ($"request status {asked.Request.Id}", Duty.Refuses),
            ($"request submit {asked.File} --json", Duty.Refuses),
            ("request list --json", Duty.LeavesOut),
            ("threshold sessions --json", Duty.LeavesOut),
            ($"approve {asked.File} {SigningDesk.Admin} --json", Duty.LeavesOut),
            ($"reject {asked.File} --reason late {SigningDesk.Admin} --json", Duty.LeavesOut),
            ("events --json", Duty.ShowsNone),
        ];
        if (what != Signed.Batch)
            commands.AddRange(($"sign {asked.Approved}", Duty.Refuses), ($"key sign 1/{asked.Key} --resume {asked.File}", Duty.Recomputes));
        if (xpub is var (key, path))
            commands.Add(($"verify signature served.json --request {asked.File} --xpub {key} --xpub-path \"{path}\"", Duty.Refuses));
        return commands;
    }

    private static string Describe(string swap, string command, CommandRun run) =>
        $"{swap}: vaultgrid {command}\nexit code {run.ExitCode}\n{run.Output}{run.Error}";

    private Task ServeAsync(JsonObject status)
    {
        _served = status;
        return File.WriteAllTextAsync(User.PathOf("served.json"), status.ToJsonString(), Cancel);
    }

    // Without this, a command that refused everything would pass.
    private async Task CheckTrueAsync(string command, Duty duty, SignedRequest asked)
    {
        var run = await User.TryAsync($"vaultgrid {command}");
        var isShown = AnswerSwaps.ValuesOf(asked.Status).Any(value => run.Output.Contains(value, StringComparison.Ordinal));
        var isAsExpected = duty switch
        {
            Duty.LeavesOut => isShown,
            Duty.ShowsNone => !isShown,
            _ => run.Output.Length > 0,
        };

        // An id alone leaves unverified what was asked, but not the signer.
        var unwanted = command.Contains(asked.Request.Id.ToString(), StringComparison.Ordinal) ? "which key signed" : "not verified";
        if (run.ExitCode != 0 || !isAsExpected || run.Error.Contains(unwanted, StringComparison.Ordinal))
            _faults.Add(Describe("the true answer", command, run));
    }

    private async Task CheckFalseAsync(string swap, string command, Duty duty, SignedRequest asked)
    {
        var run = await User.TryAsync($"vaultgrid {command}");
        var said = run.Output + run.Error;
        var isRefused = run.ExitCode == 1 && IsVerifiers(said);
        var isAsExpected = duty switch
        {
            Duty.Refuses => isRefused,
            Duty.Recomputes => isRefused || run.ExitCode == 0,
            Duty.LeavesOut => run.ExitCode == 0 && run.Output.Contains("the signature is left out", StringComparison.Ordinal),
            _ => run.ExitCode == 0,
        };
        var swapped = AnswerSwaps.ValuesOf(_served).Except(AnswerSwaps.ValuesOf(asked.Status));
        if (!isAsExpected || swapped.Any(value => said.Contains(value, StringComparison.OrdinalIgnoreCase)))
            _faults.Add(Describe(swap, command, run));

        static bool IsVerifiers(string said) =>
            ((string[])["don't use", "another request", "other bytes", "under this xpub"]).Any(words =>
                said.Contains(words, StringComparison.Ordinal)
            );
    }

    private async Task<RelayAnswer> AnswerAsync(RelayCall call)
    {
        var status = _served.DeepClone().AsObject();
        if (call is { Method: "GET", Path: "/requests" })
        {
            // A listing has no bytes, and 'threshold sessions' keeps only what has a session.
            _ = (status.Remove("request"), status.Remove("document"), status.Remove("signedBitcoin"));
            status["session"] ??= Hash256.Sha256([]).ToString();
            return RelayAnswer.Of(new JsonObject { ["items"] = new JsonArray(status), ["next"] = null });
        }

        if (call.Path.StartsWith("/requests", StringComparison.Ordinal))
            return RelayAnswer.Of(status);
        if (call.Path != "/events")
            return await Relay.PassAsync(call);
        var news = new JsonObject
        {
            ["id"] = $"evt_{new string('0', 32)}",
            ["type"] = "request.executed",
            ["timestamp"] = status["changed"]!.DeepClone(),
            ["cursor"] = "1",
            ["version"] = 1,
            ["data"] = new JsonObject { ["request"] = status },
        };
        var page = (await Relay.PassAsync(call)).Json;
        page["items"] = new JsonArray(news);
        return RelayAnswer.Of(page);
    }
}
