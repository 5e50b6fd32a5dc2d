namespace VaultGrid.Client.Tests;

/// <summary>The promises of keys that a grid serves, which is trusted with nothing.</summary>
public abstract class GridKeyConformance(KeyGrid grid, Specimen specimen) : KeyConformance(grid, specimen)
{
    protected static readonly string[] Rules = ["permit transfer each 1 ETH fee 0.01 ETH by desk", "permit transfer"];

    protected override KeyDirectory Owner => Grid.Desk;

    protected override KeyDirectory Stranger => Grid.Stranger;

    protected override int Approvers => KeyGrid.Quorum;

    [Fact]
    public async Task Signature_of_another_input_is_refused()
    {
        var key = await Grid.DeskThrough(ReplayingGrid.Before(Grid.Client)).OpenAsync(await SharedAsync(), Cancel).Must();

        if (Specimen.OwnCall is null)
        {
            _ = await key.SignAsync(NewInput(), Authorisation.OwnCall, Cancel).Signed();
            Refused(RefusalCode.EnclaveFault, await key.SignAsync(NewInput(), Authorisation.OwnCall, Cancel));
        }

        if (Specimen.Custody != KeyCustody.Domain)
        {
            _ = await SignApprovedAsync(key).Signed();
            Refused(RefusalCode.EnclaveFault, await SignApprovedAsync(key));
        }
    }

    protected override Task DeleteAsync(KeyReference key) => Grid.DeleteAsync(key);

    protected override async Task<SignResult.AwaitingApproval> ApproveAsync(SignResult.AwaitingApproval pending, int approver)
    {
        await Grid.ApproveAsync(pending, approver);
        return pending;
    }

    private async Task<Outcome<SignResult>> SignApprovedAsync(IKey key)
    {
        var pending = await key.SignAsync(NewInput(), ByApprovals, Cancel).Pending();
        await Grid.ApproveAsync(pending, 0);
        await Grid.ApproveAsync(pending, 1);
        return await key.ResumeAsync(pending.Request, Cancel);
    }
}

public sealed class CopiedKeyTests(KeyGrid grid)
    : GridKeyConformance(grid, new(KeyCustody.Copied, KeyType.Secp256k1, SigningAlgorithm.EthereumTransaction, "m/44'/60'/0'/0/7"))
{
    protected override Task<KeyReference> CreateAsync() =>
        Grid.CopyAsync(Grid.Policy(NewName(), SigningAlgorithm.EthereumTransaction, "m/44'/60'/0'/0/*", Rules));
}

/// <summary>No rule can read a raw hash, so it always takes approvals.</summary>
public abstract class CopiedRawKeyConformance(KeyGrid grid, SigningAlgorithm algorithm)
    : GridKeyConformance(grid, new(KeyCustody.Copied, KeyType.Secp256k1, algorithm, "m/0'/7") { OwnCall = RefusalCode.CallDenied })
{
    protected override Task<KeyReference> CreateAsync() =>
        Grid.CopyAsync(Grid.Policy(NewName(), Specimen.Algorithm.InPolicies!.Value, "m/0'/*"));
}

public sealed class CopiedEcdsaKeyTests(KeyGrid grid) : CopiedRawKeyConformance(grid, SigningAlgorithm.EcdsaSecp256k1);

public sealed class CopiedTaprootKeyTests(KeyGrid grid) : CopiedRawKeyConformance(grid, SigningAlgorithm.Taproot);

public sealed class DealtKeyTests(KeyGrid grid)
    : GridKeyConformance(grid, new(KeyCustody.Dealt, KeyType.Secp256k1, SigningAlgorithm.EthereumTransaction, "m/44/60/0/0/7"))
{
    protected override Task<KeyReference> CreateAsync() =>
        Grid.DealAsync(Grid.Policy(NewName(), SigningAlgorithm.EthereumTransaction, "m/44/60/0/0/*", Rules));
}

public abstract class SharedKeyConformance(KeyGrid grid, KeyKind kind, KeyType type, string path)
    : GridKeyConformance(grid, new(KeyCustody.Shared, type, kind.Algorithm()!.Value, path))
{
    private readonly KeyKind _kind = kind;

    protected override Task<KeyReference> CreateAsync() =>
        Grid.ShareAsync(Grid.Policy(NewName(), _kind.Algorithm()!.Value, Specimen.Path), _kind);
}

public sealed class SharedSchnorrKeyTests(KeyGrid grid) : SharedKeyConformance(grid, KeyKind.FrostSecp256k1, KeyType.Secp256k1, "m/0/7");

public sealed class SharedTaprootKeyTests(KeyGrid grid) : SharedKeyConformance(grid, KeyKind.Taproot, KeyType.Secp256k1, "m/0/7");

public sealed class SharedEd25519KeyTests(KeyGrid grid) : SharedKeyConformance(grid, KeyKind.Ed25519, KeyType.Ed25519, "m/0/7");

public sealed class SharedBlsKeyTests(KeyGrid grid) : SharedKeyConformance(grid, KeyKind.Bls, KeyType.Bls12381, "m");

public sealed class SharedP256KeyTests(KeyGrid grid) : SharedKeyConformance(grid, KeyKind.EcdsaP256, KeyType.P256, "m");

public sealed class SharedEthereumKeyTests(KeyGrid grid)
    : GridKeyConformance(grid, new(KeyCustody.Shared, KeyType.Secp256k1, SigningAlgorithm.EthereumTransaction, "m/44/60/0/0/7"))
{
    protected override Task<KeyReference> CreateAsync() =>
        Grid.ShareAsync(Grid.Policy(NewName(), SigningAlgorithm.EthereumTransaction, "m/44/60/0/0/*", Rules), KeyKind.Ecdsa);
}

public sealed class SharedEcdsaKeyTests(KeyGrid grid) : SharedKeyConformance(grid, KeyKind.Ecdsa, KeyType.Secp256k1, "m/0/7");

public abstract class DomainKeyConformance(KeyGrid grid, MasterKeyKind kind, KeyType type, KeyAlgorithm algorithm)
    : GridKeyConformance(grid, new(KeyCustody.Domain, type, algorithm))
{
    protected override Task<KeyReference> CreateAsync() => Grid.DomainAsync(kind);
}

public sealed class DomainEd25519KeyTests(KeyGrid grid)
    : DomainKeyConformance(grid, MasterKeyKind.Ed25519, KeyType.Ed25519, SigningAlgorithm.Ed25519);

public sealed class DomainP256KeyTests(KeyGrid grid)
    : DomainKeyConformance(grid, MasterKeyKind.EcdsaP256, KeyType.P256, KeyAlgorithm.EcdsaP256);

public sealed class DomainRsaKeyTests(KeyGrid grid)
    : DomainKeyConformance(grid, MasterKeyKind.Rsa3072, KeyType.Rsa3072, KeyAlgorithm.RsaPss);

public sealed class DomainEthereumKeyTests(KeyGrid grid)
    : DomainKeyConformance(grid, MasterKeyKind.EcdsaSecp256k1, KeyType.Secp256k1, SigningAlgorithm.EthereumTransaction);
