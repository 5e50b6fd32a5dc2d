using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using EnclaveAnswer = VaultGrid.Outcome<System.ReadOnlyMemory<byte>>;

namespace VaultGrid.Operations.Tests.Sites;

/// <summary>
/// The lies of a site, in turns for each kind of call: an answer that was changed, an old one that is still signed, a refusal without
/// cause, and the truth, which lets a protocol get to its later steps.
/// </summary>
internal sealed partial class SiteLiar
{
    private static readonly RefusalCode[] Excuses =
    [
        RefusalCode.KeyUnknown,
        RefusalCode.CallDenied,
        RefusalCode.StateConflict,
        RefusalCode.ApprovalQuorum,
        RefusalCode.RequestExpired,
    ];

    private readonly ConcurrentDictionary<string, int> _turns = [];
    private int _told;

    private enum Lie
    {
        Changed,
        Old,
        Refusal,
        None,
    }

    /// <summary>The lies so far.</summary>
    public int Told => _told;

    private RefusalCode Excuse => Excuses[_told % Excuses.Length];

    /// <summary>Has every answer of the relay to a client take its turn.</summary>
    public void Seize(LyingRelay relay) => relay.On("*", async call =>
        {
            var lie = Next($"{call.Method} {call.Path}");
            if (lie == Lie.Refusal)
                return RelayAnswer.Refused(Excuse, 409);
            var answer = await relay.PassAsync(call);
            return lie switch
            {
                Lie.Changed => answer with { Body = Changed(answer.Body) },
                Lie.Old => relay.Seen.First(seen => seen.Call.Method == call.Method && seen.Call.Path == call.Path).Answer,
                _ => answer,
            };
        });

    /// <summary>The same for every answer of the enclave, whichever site asks.</summary>
    public void Seize(LyingSilo silo) =>
        silo.On(
            "every call",
            _ => true,
            async call =>
            {
                var lie = Next(call.Kind.ToString());
                if (lie == Lie.Refusal)
                    return new Refusal(Excuse, "says the lying enclave");
                var answer = await silo.PassAsync(call);
                return lie switch
                {
                    Lie.Changed => answer.Then(Changed),
                    Lie.Old => silo.Seen.First(seen => seen.Call.Kind == call.Kind).Answer,
                    _ => answer,
                };
            }
        );

    // The middle of an answer is a message, its signature or a seal.
    private static EnclaveAnswer Changed(ReadOnlyMemory<byte> answer)
    {
        var bytes = answer.ToArray();
        if (bytes.Length > 0)
            bytes[bytes.Length / 2] ^= 0x40;
        return new ReadOnlyMemory<byte>(bytes);
    }

    // The longest value is a signature, an evaluation or evidence. It stays well-formed.
    private static string Changed(string json)
    {
        if (Encoded().Matches(json).MaxBy(value => value.Length) is not { } longest)
            return json;
        var at = longest.Index + (longest.Length / 2);
        return $"{json[..at]}{(json[at] == '0' ? '1' : '0')}{json[(at + 1)..]}";
    }

    [GeneratedRegex("[0-9A-Za-z+/_-]{32,}")]
    private static partial Regex Encoded();

    private Lie Next(string call)
    {
        var lie = (Lie)(_turns.AddOrUpdate(call, 0, (_, turn) => turn + 1) % Enum.GetValues<Lie>().Length);
        if (lie != Lie.None)
            Interlocked.Increment(ref _told);
        return lie;
    }
}
