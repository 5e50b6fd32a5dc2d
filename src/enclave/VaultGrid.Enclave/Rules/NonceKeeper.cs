using System.Collections.Immutable;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Enclave;

/// <summary>
/// This enclave as one of a request's <see cref="NonceKeepers"/>. The nonce stands in the book of limits until the request expires, so it
/// is as safe from a store that is put back as they are.
/// </summary>
internal sealed class NonceKeeper(EnclaveClock clock)
{
    private const string Kept = "nonce.keep";

    // The rest of the book is for the limits of an enclave's keys.
    private const int Room = LimitBook.Capacity / 2;

    /// <summary>Stores the nonce that a request with keepers is signed with, or refuses another.</summary>
    /// <param name="key">The key.</param>
    /// <param name="document">The request, whose approvals were checked.</param>
    /// <param name="reading">What is signed.</param>
    /// <param name="signers">All who sign together.</param>
    /// <param name="admit">Asks the rules. Only a nonce that can be kept gets that far, or any other would use a limit up.</param>
    /// <param name="context">The call; its answer waits for the store.</param>
    public Outcome<Done> Keep(
        VaultKey key,
        RequestDocument document,
        SigningReading reading,
        IEnumerable<NodeId> signers,
        Func<Refusal?> admit,
        CallContext context
    )
    {
        if (reading.Spends.IsEmpty)
            return new Refusal(
                RefusalCode.RequestMalformed,
                "keepers can't keep the nonce of a transaction without a chain id: give it one, or name no keepers"
            );

        var request = (SignRequest)document.Request;
        var keepers = request.Keepers!;
        var self = new KeeperNode(context.State.Node, context.State.Self.Device);
        if (!keepers.Nodes.Contains(self) || !signers.ToHashSet().SetEquals(keepers.Nodes.Select(keeper => keeper.Node)))
            return new Refusal(
                RefusalCode.RequestCluster,
                $"only the devices that the request names sign it, together: {keepers.NodesText}"
            );

        var name = Hash256.Of("kept-nonce", document.Hash.AsSpan());
        var place = Hash256.Of("place", new WireWriter().List(reading.Spends, (to, spend) => to.Text(spend)).Written);
        ImmutableArray<Spent> entry = [new Spent(UInt256.FromBigEndian(place.AsSpan()), request.Expires)];
        return Decide(context.State).Refusal
            ?? admit()
            ?? context.Change<Done>(Decide, _ => new AuditNote(Kept) { Key = key.Hash, Request = document.Hash });

        Outcome<Step<Done>> Decide(VaultState state)
        {
            var (book, now) = (state.Limits, state.Limits.TimeAt(clock.NowInSeconds));
            if (book.Of(name).SequenceEqual(entry))
                return new Step<Done>(state, default);
            if (!book.Of(name).IsEmpty || book.Since(key.Hash) >= keepers.Since || now > request.Expires)
                return new Refusal(
                    RefusalCode.RequestConflict,
                    "this node has signed the request with another nonce, or can't know that it hasn't: look at the chain, and order anew"
                );
            if (now < keepers.Since)
                return new Refusal(RefusalCode.EnclaveBusy, "the request is dated ahead of this node's clock");
            return book.With([KeyValuePair.Create(name, entry)], now, Room).Is(out var next, out _)
                ? new Step<Done>(state.With(next), default)
                : new Refusal(
                    RefusalCode.RequestConflict,
                    $"this node keeps {Room} nonces already: order it anew, and have it keep its place"
                );
        }
    }
}
