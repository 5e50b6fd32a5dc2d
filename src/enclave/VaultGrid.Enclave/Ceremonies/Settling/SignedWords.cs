using VaultGrid.Protocols;
using VaultGrid.Protocols.Refresh;

namespace VaultGrid.Enclave;

/// <summary>The words of one request's settlement as signed statements.</summary>
/// <remarks>
/// A statement counts if the device key that the plan names signed it, even if that key's certificate has expired or was revoked. An honest
/// holder may need a revoked member's "sealed" statement to prove its lock.
/// </remarks>
internal static class SignedWords
{
    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/settlement\0"u8;

    private static ReadOnlySpan<byte> VoteTag => "VaultGrid/v1/key-version-vote\0"u8;

    /// <summary>Signs one of this enclave's words.</summary>
    public static SignedStatement Sign(CeremonyPlan plan, SettlementWord word, VaultState state)
    {
        var statement = Statement(plan, word);
        return new(statement, state.Certificate!.Der, state.Identity!.Key!.Sign(statement));
    }

    /// <summary>The words that receivers have signed about a plan's request. What does not verify says nothing.</summary>
    public static Dictionary<SettlementWord, SignedStatement> Read(CeremonyPlan plan, IEnumerable<SignedStatement> said)
    {
        var words = new Dictionary<SettlementWord, SignedStatement>();
        var receivers = plan.Receivers.Select(place => plan.Members.ElementAtOrDefault(place)).ToList();
        foreach (var each in said.Take(plan.Members.Count * SettlementAnswer.MostWords(receivers.Count)))
        {
            if (!RoleCertificate.Parse(each.Certificate.Span).Is(out var device, out _))
                continue;
            var place = receivers.FindIndex(receiver => receiver?.Device == device.Key.Hash);
            if (place < 0 || Parse(plan, new PartyIndex(place + 1), each.Statement.Span) is not { } word || words.ContainsKey(word))
                continue;
            if (device.Key.OfDevice().VerifiesStatement(each.Statement.Span, each.Signature.Span))
                words[word] = each;
        }

        return words;
    }

    private static byte[] Statement(CeremonyPlan plan, SettlementWord word) =>
        word.Step switch
        {
            SettlementStep.Sealed => CeremonyStanding.Of(plan, word.Outcome).ToBytes(),
            SettlementStep.Voted => [.. VoteTag, .. word.Outcome.AsSpan()],
            _ => new WireWriter()
                .Fixed(Tag)
                .Hash(plan.Key)
                .Hash(plan.Version)
                .Hash(plan.Request)
                .U8((byte)word.Step)
                .U32(word.Round)
                .Hash(word.Outcome)
                .ToArray(),
        };

    // Every kind ends with its outcome. The statement is a word if that word encodes back to it.
    private static SettlementWord? Parse(CeremonyPlan plan, PartyIndex receiver, ReadOnlySpan<byte> statement)
    {
        const int Tail = sizeof(byte) + sizeof(uint) + Hash256.Length;
        if (statement.Length < Tail)
            return null;
        var reader = new WireReader(statement[^Tail..]);
        var word = new SettlementWord(receiver, (SettlementStep)reader.U8(), reader.U32(), reader.Hash());
        if (!statement.StartsWith(Tag))
            word = word with { Step = statement.StartsWith(VoteTag) ? SettlementStep.Voted : SettlementStep.Sealed, Round = 0 };
        var fits = word.Step is SettlementStep.Prepared or SettlementStep.Committed
            ? word.Round > 0
            : word.Round == 0 && word.Outcome != default;
        return fits && PublicBytes.Equal(Statement(plan, word), statement) ? word : null;
    }
}
