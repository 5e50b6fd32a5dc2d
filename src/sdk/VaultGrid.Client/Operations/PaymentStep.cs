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
