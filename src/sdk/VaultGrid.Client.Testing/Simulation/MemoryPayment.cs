using VaultGrid.Model.Effects;

namespace VaultGrid.Client.Testing;

/// <summary>What an order asks for, however it is spelt.</summary>
internal sealed record MemoryTransfer(string To, MemoryAsset Asset, UInt256 Amount, string Data);

/// <summary>A payment, with what its status doesn't show.</summary>
internal sealed class MemoryPayment
{
    public required PaymentStatus Status { get; set; }

    public required MemoryTransfer Transfer { get; init; }

    /// <summary>True where the order was for all that was available.</summary>
    public required bool IsSweep { get; init; }

    public required SigningReading Reading { get; init; }

    public required DateTimeOffset Expires { get; init; }

    /// <summary>The lower nonces that its approval lets the wallet fill.</summary>
    public required IReadOnlySet<long> Gaps { get; init; }

    public bool Reverts { get; set; }

    public bool Cancels => Status.Transactions[^1].Cancels;

    public bool IsInNoBlock => Status.State is PaymentStates.Unsigned or PaymentStates.Signed or PaymentStates.Sent;

    /// <summary>What it will yet take of an asset.</summary>
    public UInt256 Reserved(MemoryAsset asset)
    {
        if (!IsInNoBlock)
            return UInt256.Zero;
        var amount = asset == Transfer.Asset ? Transfer.Amount : UInt256.Zero;
        return asset == MemoryChain.Coin ? amount.Plus(Reading.Fee) : amount;
    }
}
