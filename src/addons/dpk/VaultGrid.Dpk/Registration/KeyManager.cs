using System.Collections.Concurrent;
using System.Net;
using VaultGrid.Client;

namespace VaultGrid.Dpk;

/// <summary>
/// The public key manager (PKM): issues tokens, funds new devices and approves their keys. Its memory is the contract and its authority is
/// the owner's key, so another machine can take over at any step.
/// </summary>
public sealed class KeyManager : IDeviceRegistrar, IDisposable
{
    private static readonly TimeSpan QuestionPatience = TimeSpan.FromSeconds(30);

    private readonly ConcurrentDictionary<DeviceId, Done> _enrolling = new();
    private readonly KeyRegistry _registry;
    private readonly EthereumAddress _owner;
    private readonly KeyManagerOptions _options;
    private readonly P256AgreementKey _key;
    private readonly ICallSender _sender;
    private readonly TokenIssuer _issuer;

    private KeyManager(DpkNetwork network, ISigningAccount owner, KeyManagerOptions options)
    {
        using var scalar = KeyFile.ReadOrDraw(options.KeyFile);
        (_registry, _owner, _options, _key) = (new KeyRegistry(network), owner.Address, options, P256AgreementKey.Import(scalar).Value);
        _sender = options.Wallet is { } wallet ? new WalletSender(_registry.Chain, wallet) : new TransactionSender(_registry.Chain, owner);
        _issuer = new TokenIssuer(_registry, owner, options, scalar.Derive("dpk-challenges", []));
    }

    /// <summary>Checks that the account owns the registry, and stores the manager's key there unless it is there already.</summary>
    public static async Task<Outcome<KeyManager>> StartAsync(
        DpkNetwork network,
        ISigningAccount owner,
        KeyManagerOptions options,
        CancellationToken cancellationToken = default
    )
    {
        if (network.Checkpoint is not null)
            return new Refusal(
                RefusalCode.InputMalformed,
                "a key manager reads the newest block: its network file can't have a checkpoint"
            );
        var manager = new KeyManager(network, owner, options);
        using var unannounced = new Once<KeyManager>(manager);
        return (await manager.AnnounceAsync(cancellationToken)).Then<KeyManager>(_ => unannounced.Take());
    }

    /// <inheritdoc/>
    /// <remarks>It authenticates nobody: whoever can call it and pays the fee can have a UUID listed that never was.</remarks>
    public async Task<Outcome<DeviceRegistrationStatus>> RegisterDeviceAsync(
        DeviceRegistration registration,
        CancellationToken cancellationToken = default
    )
    {
        var status = await _issuer.RegisterAsync(registration, cancellationToken);
        ManagerInstruments.OnAnsweredRelay(status.Refusal);
        return status;
    }

    /// <summary>Answers devices on a port.</summary>
    public DpkListener Listen(IPEndPoint endpoint) =>
        new(endpoint, ManagerChannel.Patience, AnswerAsync, failure => _options.Log?.Invoke($"failed: {failure}"));

    /// <inheritdoc/>
    public void Dispose()
    {
        _issuer.Dispose();
        _sender.Dispose();
        _registry.Dispose();
        _key.Dispose();
    }

    /// <summary>Does the owner's next step for a token, and says where the token stands then.</summary>
    internal async Task<Outcome<TokenStage>> EnrolAsync(byte[] message, CancellationToken cancellationToken)
    {
        if (
            !Enrolment
                .Decode(message)
                .Then(read => read.Checked(_registry.Network, _owner, _options.Time.GetUtcNow()))
                .Is(out var enrolment, out var refusal)
        )
            return refusal;

        // The contract would refuse the second of two, but at the owner's cost.
        if (!_enrolling.TryAdd(enrolment.Token.Id, default))
            return new Refusal(
                RefusalCode.CallerRate,
                $"a transaction for {enrolment.Token.Id} is under way; try again after the next block"
            );
        try
        {
            return await StepAsync(enrolment, cancellationToken);
        }
        finally
        {
            _enrolling.TryRemove(enrolment.Token.Id, out _);
        }
    }

    private async Task<Outcome<Done>> AnnounceAsync(CancellationToken cancellationToken)
    {
        if (await _issuer.CheckOwnerAsync(cancellationToken) is { } refusal)
            return refusal;
        if (await IsAnnouncedAsync(cancellationToken))
            return default(Done);
        _options.Log?.Invoke("storing this manager's key in the registry");
        if ((await _sender.SendAsync(_registry.Contract.StoreManagerKey(_key.PublicKey), cancellationToken)).Refusal is { } unsent)
            return unsent;

        // Which transaction was the call is the wallet's word, and the key that this one replaces may be a stolen one.
        foreach (var pause in Waiting.Pauses(TimeSpan.FromSeconds(10)))
        {
            if (await IsAnnouncedAsync(cancellationToken))
                return default(Done);
            await Task.Delay(pause, cancellationToken);
        }

        return new Refusal(
            RefusalCode.ChainUnavailable,
            "the registry doesn't show this manager's key, though its transaction was reported as mined; try again"
        );
    }

    private async Task<bool> IsAnnouncedAsync(CancellationToken cancellationToken) =>
        (await _registry.ManagerKeyAsync(cancellationToken)).Is(out var stored, out _) && stored.Equals(_key.PublicKey);

    private async Task AnswerAsync(Stream transport, CancellationToken cancellationToken)
    {
        using var asking = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        asking.CancelAfter(QuestionPatience);
        await using var tls = await ManagerChannel.AcceptAsync(transport, _registry.Network, _key, asking.Token);
        Outcome<(FrameKind Kind, byte[] Body)> answer = !(await tls.ReceiveAsync(asking.Token)).Is(out var question, out var refusal)
            ? refusal
            : question.Kind switch
            {
                FrameKind.Enrolment => (await EnrolAsync(question.Body, cancellationToken)).Then<(FrameKind, byte[])>(stage =>
                    (FrameKind.Stage, new[] { (byte)stage })
                ),
                FrameKind.SimProof => (await _issuer.BySimAsync(question.Body, cancellationToken)).Then<(FrameKind, byte[])>(token =>
                    (FrameKind.Token, token.ToBytes())
                ),
                _ => Frames.OutOfTurn,
            };
        ManagerInstruments.OnAnsweredDevice(answer.Refusal);
        if (answer.Refusal is not null)
            _options.Log?.Invoke($"refused: {answer.Refusal}");
        await (
            answer.Is(out var frame, out refusal)
                ? tls.SendAsync(frame.Kind, frame.Body, cancellationToken)
                : tls.RefuseAsync(refusal, cancellationToken)
        );
        await tls.ShutdownAsync(cancellationToken);
    }

    private async Task<Outcome<TokenStage>> StepAsync(Enrolment enrolment, CancellationToken cancellationToken)
    {
        var (token, hash, contract) = (enrolment.Token, enrolment.Token.HashIn(_registry.Network), _registry.Contract);
        if (
            !(await _registry.Getters.TokenAsync(hash, cancellationToken)).Is(out var held, out var refusal)
            || !(await _registry.RefreshAsync(token.Id, cancellationToken)).Is(out var entry, out refusal)
        )
            return refusal;

        // Whoever missed the last answer hears it again.
        if (entry.IsTaken)
            return entry.Wallet == token.Wallet ? TokenStage.Spent : TokenIssuer.Taken(entry);
        if (entry.Version != token.Version)
            return new Refusal(RefusalCode.DpkReplayed, $"the token is from before {token.Id} was revoked");
        if (enrolment.IsDelegation)
        {
            if (!(await _registry.RefreshAsync(enrolment.Sender, cancellationToken)).Is(out var gateway, out refusal))
                return refusal;
            return gateway.Standing == Standing.Listed && gateway.Wallet == token.Wallet
                ? await SendAsync(
                    contract.DelegateClient(hash, token.Id, gateway.Id, token.Fee),
                    TokenStage.Spent,
                    $"delegated {token.Id} to {gateway.Id}"
                )
                : new Refusal(
                    RefusalCode.DpkGateway,
                    $"the token is for {token.Id}, and {gateway.Id} must be listed itself before it can be its gateway"
                );
        }

        var grant = token.Fee < _options.Grant ? token.Fee : _options.Grant;
        return held.Stage switch
        {
            TokenStage.Unused => await SendAsync(
                contract.FundClient(hash, token.Id, token.Wallet, token.Fee, grant),
                TokenStage.Funded,
                $"funded {token.Wallet} for {token.Id}"
            ),
            TokenStage.Pending when held.KeyHash != enrolment.Key.Hash => new Refusal(
                RefusalCode.DpkReplaced,
                $"the key that is pending for {token.Id} is not the one that the device showed"
            ),
            TokenStage.Pending => await SendAsync(
                contract.ApproveClient(hash, token.Id, enrolment.Key.Hash),
                TokenStage.Spent,
                $"approved {token.Id}"
            ),
            _ => held.Stage,
        };

        async Task<Outcome<TokenStage>> SendAsync(EvmCall call, TokenStage reached, string done)
        {
            if ((await _sender.SendAsync(call, cancellationToken)).Refusal is { } refused)
                return refused;
            _options.Log?.Invoke(done);
            return reached;
        }
    }
}
