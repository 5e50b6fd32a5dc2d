using VaultGrid.Grains.Freezes;

namespace VaultGrid.Grains.Wallets;

/// <summary>Keeps signed transactions from the chain while their key is frozen, or the client whose own call has signed them.</summary>
internal sealed class FreezeHold(FreezeView freezes, AccountState state)
{
    /// <summary>Reads the freezes, and has the held payments say why they wait. Answers which are held.</summary>
    public async ValueTask<Predicate<Payment>> ApplyAsync(IReadOnlyList<Payment> signed)
    {
        var standing = state.Account.Key is { } key && signed.Any(IsWithNoNode) ? await freezes.SurelyOfAsync(key) : FreezeSet.None;
        if (standing.Is(out var set, out _) && set.IsEmpty)
            return static _ => false;
        await state.ChangeAsync([.. signed.Select(payment => (payment, WhyHeld(payment) is { } why ? payment.Unsent(why) : payment))]);
        return payment => WhyHeld(payment) is not null;

        Refusal? WhyHeld(Payment payment) => IsWithNoNode(payment) ? standing.Refusal ?? standing.Value.Forbids(ClientsOf(payment)) : null;
    }

    // What nodes have taken is public, so holding it back would stop nobody.
    private static bool IsWithNoNode(Payment payment) => payment.State == PaymentState.AwaitsNode;

    private static string[] ClientsOf(Payment payment) =>
        payment.LastSigned() is { } last && (last.RequestId is null || payment.IsUnderOwnCall(last))
            ? [PaymentTerms.ClientNameOf(payment.Caller)]
            : [];
}
