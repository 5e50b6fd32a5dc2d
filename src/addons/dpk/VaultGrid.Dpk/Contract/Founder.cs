namespace VaultGrid.Dpk;

/// <summary>
/// A wallet whose only work is to deploy a registry, over which it has no power. The contract's address follows from its own, so the rules
/// of the owner's key can name the contract before either exists.
/// </summary>
/// <param name="keyFile">Made where it is missing.</param>
public sealed class Founder(string keyFile) : IDisposable
{
    private readonly LocalAccount _account = new(KeyFile.ReadOrDraw(keyFile));

    /// <summary>It has to be funded before <see cref="DeployAsync"/>.</summary>
    public EthereumAddress Address => _account.Address;

    /// <summary>What its first transaction makes: the end of Keccak-256 over the RLP list of its address and the nonce 0.</summary>
    public EthereumAddress Contract => new(Keccak256.Hash([0xd6, 0x94, .. Address.ToArray(), 0x80]).AsSpan(^EthereumAddress.Size));

    /// <summary>Deploys unless that was done, and passes what it has left on to the owner.</summary>
    public async Task<Outcome<Done>> DeployAsync(KeyRegistry registry, EthereumAddress owner, CancellationToken cancellationToken = default)
    {
        if (registry.Network.Contract != Contract)
            return new Refusal(
                RefusalCode.StateConflict,
                $"this founder makes {Contract}, but the network file names {registry.Network.Contract}"
            );
        var chain = registry.Chain;
        using var sender = new TransactionSender(chain, _account);
        if (!(await chain.NonceAsync(Address, cancellationToken: cancellationToken)).Is(out var nonce, out var refusal))
            return refusal;
        if (nonce == 0 && !(await sender.SendAsync(RegistryContract.Deployment(owner), cancellationToken)).Is(out _, out refusal))
            return refusal;
        if (!(await registry.OwnerAsync(cancellationToken)).Is(out var found, out refusal))
            return refusal;
        if (found != owner)
            return new Refusal(RefusalCode.StateConflict, $"the registry exists already, and {found} owns it");

        var swept = await sender.SendAsync(
            next => chain.PrepareSweepAsync(Address, owner, chain.Settings.Assets()[0], next, cancellationToken: cancellationToken),
            cancellationToken
        );
        return swept.Refusal?.Code == RefusalCode.ChainFunds ? default(Done) : swept;
    }

    /// <inheritdoc/>
    public void Dispose() => _account.Dispose();
}
