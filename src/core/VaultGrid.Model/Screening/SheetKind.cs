namespace VaultGrid.Model;

/// <summary>What a <see cref="ScreeningSheet"/> is about. The numbers are those of its encoding.</summary>
public enum SheetKind
{
    /// <summary>A signature. Enclaves take a verdict on no other kind.</summary>
    Payment = 0,

    /// <summary>A payment that has no nonce yet, so that it holds up no other. Its own sheet follows once this one is cleared.</summary>
    Inquiry = 1,

    /// <summary>A final deposit.</summary>
    Deposit = 2,
}
