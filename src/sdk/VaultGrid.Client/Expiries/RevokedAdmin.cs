namespace VaultGrid.Client;

/// <summary>
/// An administrator's key whose certificates are all revoked. Policies may still list it; see <see cref="PolicyApprovers"/>.
/// </summary>
/// <param name="Identity">Whose it is, such as <c>vaultgrid://admin/3</c>.</param>
/// <param name="Key">The hash of the public key, as policies name it.</param>
public sealed record RevokedAdmin(string Identity, Hash256 Key);
