using System.Collections.Immutable;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Solana;

/// <summary>What signing a Solana message means.</summary>
internal static class SolanaReading
{
    public static Outcome<SigningReading> Of(SolanaDocument document, SolanaMessage message, DerivationPath path, TokenBook tokens)
    {
        var paths = document.Cosigners.Insert(0, path);
        if (paths.Distinct().Count() != paths.Length || paths.Length > message.Signers.Length)
            return new Refusal(
                RefusalCode.InputMalformed,
                $"the message has {BriefText.Count(message.Signers.Length, "signer")}: name each account once, and no others"
            );
        if (!Spends(document, message).Is(out var spends, out var refusal))
            return refusal;

        var effects = new SolanaEffects(message, tokens);
        var ofTokens = new TokenInstructions(effects);
        ReadActions(message, effects, ofTokens);
        if (ofTokens.Misfit is { } misfit)
            return misfit;
        if (message.NonceAccount is null)
            effects.Warn("it has no durable nonce, so it expires about a minute after it was built");

        var digest = Hash256.Sha256(message.Bytes);
        return SolanaFee
            .Of(message, ofTokens.Creations)
            .Then<SigningReading>(fee => new SigningReading
            {
                Parts = [.. paths.Select(one => new SigningPart(one, digest) { Message = message.Bytes })],
                Effects = [.. effects.All],
                Warnings = [.. effects.Warnings],
                Terms = [.. Terms(document, message, ofTokens.Creations, isProven: !spends.IsEmpty)],
                Signers = message.Signers,
                Chain = SolanaEffects.Chain,
                Fee = fee,
                Spends = spends,
            });
    }

    private static void ReadActions(SolanaMessage message, SolanaEffects effects, TokenInstructions ofTokens)
    {
        var ofStake = new StakeEffects(effects);
        ReadOnlySpan<SolanaInstruction> rest = [.. message.Actions.Where(call => !SolanaPrograms.IsMemo(call.Program))];

        // A memo by itself pays nobody, and policies may permit this program's as a call.
        if (rest.IsEmpty && message.Actions.FirstOrDefault(call => call.Program == SolanaPrograms.Memo4) is { } memo)
            effects.Add(Effect.FeeOnly(SolanaEffects.Chain) with { AsCall = SolanaEffects.Call(memo) });

        while (rest is [var next, ..])
        {
            var taken = ofStake.ReadNewStake(rest);
            if (taken == 0 && !Read(next))
                effects.Unread(next);
            rest = rest[Math.Max(taken, 1)..];
        }

        ofTokens.End();

        bool Read(SolanaInstruction call) =>
            call.Program switch
            {
                SolanaPrograms.System => ofTokens.ReadWrapping(call) || SystemInstructions.Read(call, effects),
                SolanaPrograms.AssociatedToken => ofTokens.ReadCreation(call),
                SolanaPrograms.Stake => ofStake.Read(call),
                _ => SolanaPrograms.IsToken(call.Program) && ofTokens.Read(call),
            };
    }

    // A recent blockhash is a hash of 32 or 64 bytes, so a hash of these 45 is none. The chain then compares it with the nonce account.
    private static Outcome<ImmutableArray<string>> Spends(SolanaDocument document, SolanaMessage message)
    {
        if (document.NonceBlockhash is not { } text)
            return ImmutableArray<string>.Empty;
        if (message.NonceAccount is not { } account)
            return Unproven("the message's first instruction advances no nonce account");
        if (SolanaAddress.BytesOf(text) is not { } blockhash)
            return Unproven("the blockhash is not 32 bytes in Base58");
        return Hash256.Sha256([.. "DURABLE_NONCE"u8, .. blockhash]) == message.Lifetime
            ? ImmutableArray.Create($"{SolanaEffects.Chain}/durable/{account}/{Base58Text.Encode(message.Lifetime.AsSpan())}")
            : Unproven("it was not made from this blockhash; give the previousBlockhash of the block that last advanced its account");
    }

    private static IEnumerable<(string, string)> Terms(SolanaDocument document, SolanaMessage message, int creations, bool isProven)
    {
        if (!document.Cosigners.IsEmpty)
            yield return ("also from", string.Join(", ", document.Cosigners));
        if (creations > 0)
            yield return ("rent", $"the fee has room for {BriefText.Count(creations, "new token account")}");
        yield return (
            "signers",
            string.Join(", ", message.Signers.Select((signer, place) => place == 0 ? $"{signer} (pays the fee)" : signer))
        );
        if (message.NonceAccount is { } account)
            yield return (
                "valid",
                isProven
                    ? $"until the nonce account {account} is advanced"
                    : $"until the nonce account {account} is advanced, if the nonce is its own"
            );
        if (message.Instructions.Any(call => call.Program == SolanaPrograms.Token2022))
            yield return ("Token-2022", "a mint's extensions can't be seen here: less may arrive than is paid");
        foreach (var memo in message.Instructions.Where(call => SolanaPrograms.IsMemo(call.Program)))
            yield return ("memo", MessageText.Show(memo.Data));
    }

    private static Refusal Unproven(string why) => new(RefusalCode.InputMalformed, $"the durable nonce is not proven: {why}");
}
