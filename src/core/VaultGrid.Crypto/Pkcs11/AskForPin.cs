namespace VaultGrid.Crypto.Pkcs11;

/// <summary>Gets the PIN for a URI without <c>pin-source</c>.</summary>
/// <param name="token">The token's label and serial number, for a prompt.</param>
/// <returns>The PIN in UTF-8, which the caller disposes of; null where nobody can be asked.</returns>
public delegate SecretBytes? AskForPin(string token);
