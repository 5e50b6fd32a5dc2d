namespace VaultGrid.Grains;

/// <summary>Where a payment stands.</summary>
[GenerateSerializer, Alias("vg.wallet.state.v1")]
public enum PaymentState
{
    /// <summary>None of its transactions is signed.</summary>
    AwaitsSignature = 0,

    /// <summary>No node is known to have its newest signed transaction.</summary>
    AwaitsNode = 1,

    /// <summary>A node has accepted it.</summary>
    Sent = 2,

    /// <summary>It is in a block that is not final.</summary>
    Included = 3,

    /// <summary>Its nonce or coins are spent, and the nodes show none of its transactions.</summary>
    Unknown = 4,

    /// <summary>It is paid for good.</summary>
    Final = 5,

    /// <summary>It is in a final block and did not pay what was ordered.</summary>
    Reverted = 6,

    /// <summary>Its cancellation is final.</summary>
    Cancelled = 7,

    /// <summary>It was given up.</summary>
    Dropped = 8,
}

/// <summary>The names of <see cref="PaymentState"/>.</summary>
public static class PaymentStateNames
{
    /// <summary>The name in answers, queries and events.</summary>
    public static string Name(this PaymentState state) =>
        state switch
        {
            PaymentState.AwaitsSignature => "unsigned",
            PaymentState.AwaitsNode => "signed",
            PaymentState.Sent => "sent",
            PaymentState.Included => "included",
            PaymentState.Unknown => "unknown",
            PaymentState.Final => "final",
            PaymentState.Reverted => "reverted",
            PaymentState.Cancelled => "cancelled",
            PaymentState.Dropped => "dropped",
            _ => throw new ArgumentOutOfRangeException(nameof(state), state, "Not a payment's state."),
        };
}
