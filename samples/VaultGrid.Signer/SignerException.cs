namespace VaultGrid.Signer;

/// <summary>A failure that the user can mend.</summary>
internal sealed class SignerException(string message) : Exception(message);
