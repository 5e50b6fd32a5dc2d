using VaultGrid.Model.Certificates;

namespace VaultGrid.Dpk;

/// <summary>
/// What a device does to its entry. After a crash or a timeout, the same call again goes on where the chain says it stopped.
/// </summary>
public sealed class OwnEntry
{
    private const int CatchUpSeconds = 30;

    private readonly DeviceModule _module;

    internal OwnEntry(DeviceModule module) => _module = module;

    private KeyRegistry Registry => _module.Registry;

    /// <summary>Registers this device. A token for another identity and this wallet makes this device that one's gateway.</summary>
    public async Task<Outcome<RegistryEntry>> RegisterAsync(
        RegistrationToken token,
        Action<string>? progress = null,
        CancellationToken cancellationToken = default
    )
    {
        if (_module.Network.Checkpoint is not null)
            return AtCheckpoint;
        var enrolment = Enrolment.Sign(_module.Network, token, _module.Id, _module.Keys, _module.Account).ToBytes();
        progress?.Invoke("showing the token to the key manager");
        if (!(await EnrolAsync()).Is(out var stage, out var refusal))
            return refusal;
        if (stage is [(byte)TokenStage.Funded])
        {
            progress?.Invoke("the wallet is funded; storing the key");
            var hash = token.HashIn(_module.Network);
            if (
                !(
                    await SeenAsync(
                        () => Registry.Getters.TokenAsync(hash, cancellationToken),
                        seen => seen.Stage != TokenStage.Unused,
                        cancellationToken
                    )
                ).Is(out var held, out refusal)
            )
                return refusal;
            if (
                held.Stage == TokenStage.Funded
                && !(await _module.Sender.SendAsync(Registry.Contract.AddClient(token.Id, _module.PublicKey, hash), cancellationToken)).Is(
                    out _,
                    out refusal
                )
            )
                return refusal;

            progress?.Invoke("the key is pending; asking for approval");
            if (!(await SeenAsync(EnrolAsync, seen => seen is [(byte)TokenStage.Spent], cancellationToken)).Is(out _, out refusal))
                return refusal;
        }

        // The chain has the last word, not the manager.
        return (await SeenAsync(token.Id, entry => entry.IsTaken, cancellationToken)).Then<RegistryEntry>(entry =>
            entry.Wallet == _module.Wallet && (token.Id == _module.Id ? entry.Key == _module.PublicKey : entry.Gateway == _module.Id.Hash)
                ? entry
                : new Refusal(RefusalCode.DpkReplaced, $"the registry lists another key for {token.Id}")
        );

        Task<Outcome<byte[]>> EnrolAsync() =>
            ManagerChannel.AskAsync(Registry, FrameKind.Enrolment, enrolment, FrameKind.Stage, cancellationToken);
    }

    /// <summary>
    /// Gets a token by the device's SIM card instead of from a person. The device must be installed as <see cref="DeviceId.OfSubscriber"/>.
    /// </summary>
    /// <param name="transaction">The B-TID that bootstrapping gave.</param>
    /// <param name="nafKey">Ks_NAF for the key manager.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    public async Task<Outcome<RegistrationToken>> TokenBySimAsync(
        string transaction,
        SecretBytes nafKey,
        CancellationToken cancellationToken = default
    ) =>
        (
            await ManagerChannel.AskAsync(
                Registry,
                FrameKind.SimProof,
                SimProof.Of(_module.Network, transaction, _module.Wallet, nafKey).ToBytes(),
                FrameKind.Token,
                cancellationToken
            )
        ).Then(bytes => RegistrationToken.Decode(bytes));

    /// <summary>Lists new keys. Modules that are open, this one too, keep the old ones: open them again.</summary>
    /// <param name="certified">The key of a renewed certificate; null keeps the one that is listed.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    public async Task<Outcome<RegistryEntry>> RotateAsync(CertificateKey? certified = null, CancellationToken cancellationToken = default)
    {
        if (_module.Network.Checkpoint is not null)
            return AtCheckpoint;
        var folder = _module.Folder;
        await using var held = folder.Lock();
        if (
            !(await Registry.RefreshAsync(_module.Id, cancellationToken))
                .Then(entry => entry.ListedKey())
                .Is(out var listed, out var refusal)
        )
            return refusal;

        // On the disk before the chain hears of them.
        var wanted = certified is null ? listed.Certified : new Hash256(certified.SpkiHash.Span);
        if (!File.Exists(folder.NextKeys))
            DeviceFolder.DrawKeys(folder.NextKeys, wanted);
        using var next = DeviceFolder.ReadKeys(folder.NextKeys);
        if (certified is not null && next.Public.Certified != wanted)
            return new Refusal(RefusalCode.StateConflict, "an earlier rotation is unfinished: rotate without a certificate first");
        if (
            listed != next.Public
            && !(await _module.Sender.SendAsync(Registry.Contract.RotateClient(_module.Id, next.Public), cancellationToken)).Is(
                out _,
                out refusal
            )
        )
            return refusal;

        var rotated = await SeenAsync(_module.Id, entry => entry.Key == next.Public, cancellationToken);
        if (rotated.Refusal is null)
            folder.TakeNextKeys();
        return rotated;
    }

    /// <summary>Ends this device's entry, or that of a device that it speaks for.</summary>
    public async Task<Outcome<RegistryEntry>> RevokeAsync(DeviceId id, CancellationToken cancellationToken = default)
    {
        if (_module.Network.Checkpoint is not null)
            return AtCheckpoint;
        if (!(await Registry.RefreshAsync(id, cancellationToken)).Is(out var entry, out var refusal))
            return refusal;
        if (entry.Standing == Standing.Revoked)
            return entry;
        if (!entry.IsTaken)
            return entry.ListedKey().Refusal!;
        if (entry.Wallet != _module.Wallet)
            return new Refusal(RefusalCode.CallerRefused, $"only the wallet {entry.Wallet} and the contract's owner can revoke {id}");
        if (!(await _module.Sender.SendAsync(Registry.Contract.RevokeClient(id), cancellationToken)).Is(out _, out refusal))
            return refusal;
        return await SeenAsync(id, seen => seen.Version > entry.Version, cancellationToken);
    }

    private static Refusal AtCheckpoint =>
        new(
            RefusalCode.StateConflict,
            "a device that reads at a checkpoint would never see its change: take the checkpoint out of network.json first"
        );

    // The manager's nodes and the device's may be a block apart.
    private static async Task<Outcome<T>> SeenAsync<T>(
        Func<Task<Outcome<T>>> ask,
        Func<T, bool> isThere,
        CancellationToken cancellationToken
    )
        where T : notnull
    {
        for (var second = 0; second < CatchUpSeconds; second++)
        {
            var answer = await ask();
            if (answer.Is(out var value, out var refusal) ? isThere(value) : !refusal.Code.IsRetriable())
                return answer;
            await Task.Delay(TimeSpan.FromSeconds(1), cancellationToken);
        }

        return new Refusal(RefusalCode.ChainUnavailable, "the blockchain nodes don't show the last transaction yet; try again");
    }

    private Task<Outcome<RegistryEntry>> SeenAsync(DeviceId id, Func<RegistryEntry, bool> isThere, CancellationToken cancellationToken) =>
        SeenAsync(() => Registry.RefreshAsync(id, cancellationToken), isThere, cancellationToken);
}
