namespace VaultGrid.Client.Device;

/// <summary>The accounts of a <see cref="PluggedDevice"/>, on its PC.</summary>
internal sealed class PluggedKeySource(Func<ReadOnlyMemory<byte>, CancellationToken, Task<Outcome<ReadOnlyMemory<byte>>>> ask) : IKeySource
{
    private volatile List<ShownAccount> _accounts = [];
    private int _signing;

    public IReadOnlyList<KeyCustody> Custodies => [KeyCustody.Isolated];

    public async Task<Outcome<List<KeyDescription>>> ListAsync(CancellationToken cancellationToken)
    {
        // A device that waits for its user answers nothing else.
        if (Volatile.Read(ref _signing) == 0)
        {
            var listed = await AskAsync(PluggedMessages.AskAccounts, cancellationToken);
            if (!listed.Then(result => PluggedMessages.ReadAccounts(result)).Is(out var accounts, out var refusal))
                return refusal;
            _accounts = accounts;
        }

        return _accounts.ConvertAll(Describe);
    }

    public Task<Outcome<List<KeyHandle>>> FindAsync(KeyReference reference, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<List<KeyHandle>>>(
            _accounts
                .FindAll(account => Describe(account).Reference == reference)
                .ConvertAll<KeyHandle>(account => new Handle(this, account))
        );

    private static KeyDescription Describe(ShownAccount account) =>
        new()
        {
            Reference = new KeyReference.Isolated(account.Name.ToString()),
            Name = account.Name.ToString(),
            Custody = KeyCustody.Isolated,
            Type = KeyType.Secp256k1,
            Algorithms = [.. PluggedMessages.Algorithms.Select(KeyAlgorithm.Of)],
            Derivation = KeyDerivation.None,

            // Tells it from another device's account of the same name.
            Birth = Hash256.Sha256(account.Key.Compressed),
        };

    private async Task<Outcome<byte[]>> AskAsync(ReadOnlyMemory<byte> question, CancellationToken cancellationToken) =>
        (await ask(question, cancellationToken)).Then(answer => PluggedMessages.ReadAnswer(answer.Span));

    private async Task<Outcome<byte[]>> SignAsync(PluggedSigning signing, CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref _signing);
        try
        {
            return await AskAsync(PluggedMessages.Ask(signing), cancellationToken);
        }
        finally
        {
            Interlocked.Decrement(ref _signing);
        }
    }

    private sealed class Handle(PluggedKeySource source, ShownAccount account) : KeyHandle
    {
        public override KeyDescription Description { get; } = Describe(account);

        protected override string Route => "";

        private static Task<Outcome<SignResult>> NoApprovers =>
            Task.FromResult<Outcome<SignResult>>(new Refusal(RefusalCode.InputUnsupported, "the device's user approves each call"));

        public override Task<Outcome<SignResult>> ResumeAsync(ReadOnlyMemory<byte> request, CancellationToken cancellationToken) =>
            NoApprovers;

        protected override Task<Outcome<Done>> ReloadAsync(CancellationToken cancellationToken) =>
            Task.FromResult<Outcome<Done>>(default(Done));

        protected override Task<Outcome<PublicKeyInfo>> DeriveAsync(DerivationPath path, CancellationToken cancellationToken) =>
            Task.FromResult<Outcome<PublicKeyInfo>>(new PublicKeyInfo(KeyType.Secp256k1, account.Key.Compressed.ToArray()));

        protected override async Task<Outcome<SignResult>> CallAsync(ExpectedSignature expected, CancellationToken cancellationToken)
        {
            if (expected.Input.Data.Length > Envelope.ContentLimit)
                return new Refusal(RefusalCode.InputTooLarge, $"a device signs at most {Envelope.ContentLimit} bytes");
            var signing = new PluggedSigning(account.Key, expected.Input.Algorithm.InPolicies!.Value, expected.Input.Data.ToArray());
            return (await source.SignAsync(signing, cancellationToken)).Then(signature =>
                expected.Verify(new ReadOnlyMemory<byte>(signature))
            );
        }

        protected override Task<Outcome<SignResult>> RequestApprovalAsync(
            ExpectedSignature expected,
            Authorisation.Approvals approvals,
            CancellationToken cancellationToken
        ) => NoApprovers;
    }
}
