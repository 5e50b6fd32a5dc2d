namespace VaultGrid.Model;

/// <summary>A request that makes a shared key: <see cref="GenerateKeyRequest"/> or <see cref="ImportKeyRequest"/>.</summary>
public interface ISharedKeyBirth
{
    /// <summary>The name of the new key, unique at each holder.</summary>
    KeyId KeyId { get; }

    /// <summary>The kind of the new key.</summary>
    KeyKind Kind { get; }

    /// <summary>The holders and f.</summary>
    HolderSet Holders { get; }

    /// <summary>The device key of each of <see cref="Holders"/>; null if the request names none.</summary>
    NamedDevices? Devices { get; }

    /// <summary>The hash of the key's first policy.</summary>
    Hash256 FirstPolicy { get; }
}
