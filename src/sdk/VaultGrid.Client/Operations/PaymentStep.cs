namespace VaultGrid.Client.Operations;

/// <summary>The three calls of a payment that its caller signs. A relay that has taken the first refuses no other for overload.</summary>
internal enum PaymentStep
{
    None,

    /// <summary>The order, which takes a nonce.</summary>
    Order,

    /// <summary>The own call that has it signed.</summary>
    Call,

    /// <summary>Its signature, or its cancellation where the rules have refused.</summary>
    End,
}

internal static class PaymentSteps
{
    /// <summary>True for an order that was taken, and that its caller is now to sign.</summary>
    public static bool IsTaken(this PaymentStep step, object? answer) =>
        step == PaymentStep.Order && answer is PaymentStatus { State: PaymentStates.Unsigned, RequestId: null };
}
