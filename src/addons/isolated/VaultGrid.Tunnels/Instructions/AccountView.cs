namespace VaultGrid.Tunnels;

/// <summary>What a node holds for one user. An account is named by the id of the device that opened it.</summary>
public sealed record AccountView(Target Target, DeviceSet Devices, IReadOnlyList<KeyView> Keys) : IWired<AccountView>
{
    /// <summary>The most keys of one account; each is the root of any number of addresses.</summary>
    public const int KeyLimit = 50;

    public static AccountView Read(ref WireReader reader) =>
        new(Target.Read(ref reader), DeviceSet.Read(ref reader), reader.All<KeyView>(KeyLimit));

    public void Write(WireWriter writer) => writer.Put(Target).Put(Devices).All(Keys);

    public KeyView? Find(string key) => Keys.FirstOrDefault(held => held.Name == key);
}

/// <summary>The public side of a user's key.</summary>
/// <param name="Name">What the user calls it.</param>
/// <param name="Id">The hash of the instruction that made it.</param>
/// <param name="Algorithm">What a key in shares signs with; ECDSA for a BIP-32 root.</param>
/// <param name="Holders">The nodes with a share, in order; none for a BIP-32 root.</param>
/// <param name="Public">The root's public key, or the commitments to all shares; empty while those are being made.</param>
/// <param name="HasRules">Whether rules bind it.</param>
public sealed record KeyView(
    string Name,
    Hash256 Id,
    SigningAlgorithm Algorithm,
    IReadOnlyList<Hash256> Holders,
    byte[] Public,
    bool HasRules = false
) : IWired<KeyView>
{
    public bool IsShared => Holders.Count > 0;

    public bool IsReady => Public.Length > 0;

    public static KeyView Read(ref WireReader reader) =>
        new(
            reader.Name(),
            reader.Hash(),
            reader.Algorithm(),
            reader.List(Instruction.NodeLimit, (ref from) => from.Hash()),
            reader.Bytes(1024).ToArray(),
            reader.Flag()
        );

    public void Write(WireWriter writer) =>
        writer.Text(Name).Hash(Id).Text(Algorithm.Name()).List(Holders, (to, holder) => to.Hash(holder)).Bytes(Public).Flag(HasRules);
}
