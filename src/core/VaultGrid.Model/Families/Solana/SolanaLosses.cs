using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Solana;

/// <summary>The payees at which a payment is likely lost.</summary>
internal static class SolanaLosses
{
    private const string Incinerator = "1nc1nerator11111111111111111111111111111111";

    /// <summary>What an address tells by itself; null if it may be a wallet.</summary>
    public static string? At(string address)
    {
        if (address == Incinerator)
            return Lost(address, "the incinerator");
        if (address == SolanaPrograms.WrappedSol)
            return Lost(address, "the mint of wrapped SOL");
        if (SolanaPrograms.IsWellKnown(address))
            return Lost(address, "a program");
        return SolanaAddress.IsOnCurve(address)
            ? null
            : $"no key has the address {address}: it is a program's or a token account, or mistyped, and what is paid there may be lost";
    }

    /// <summary>The same with what the policy and the message tell: mints and programs are mostly on the curve, like wallets.</summary>
    public static string? At(string address, SolanaMessage message, TokenBook tokens)
    {
        if (tokens.Find(SolanaEffects.Chain, address) is { } token)
            return Lost(address, $"the mint of {token.Symbol}");
        var role = message.Instructions.Select(call => RoleIn(call, address)).FirstOrDefault(found => found is not null);
        return At(address) ?? (role is null ? null : Lost(address, role));
    }

    private static string? RoleIn(SolanaInstruction call, string address)
    {
        if (call.Program == address)
            return "a program";
        var payment = TokenPayment.Of(call);
        if (payment?.Mint == address || TokenAccount.CreatedBy(call)?.Mint == address)
            return "a token's mint";
        return payment?.From == address || payment?.To == address ? "a token account" : null;
    }

    private static string Lost(string address, string what) => $"{address} is {what}: what is paid there is lost";
}
