using System.Text;
using VaultGrid.Cli.Hsm;
using VaultGrid.Cli.Requests;
using VaultGrid.Client.Device;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceSignCommand()
    : InstructingCommand(
        "sign",
        "Sign with your key, after this device has shown what that does",
        "vaultgrid device sign savings transfer.json --record"
    )
{
    private readonly Argument<string> _key = DeviceCommands.Key();
    private readonly Argument<string?> _file = Inputs.Argument<string?>(
        "FILE",
        "An Ethereum transaction (JSON or hex), typed data or a PSBT",
        ArgumentArity.ZeroOrOne
    );
    private readonly Option<string?> _message = Inputs.Optional(
        "--message TEXT",
        "Sign a text: Ethereum's personal message, BIP-322 at a Bitcoin path, or Ed25519"
    );
    private readonly Option<string?> _raw = Inputs.Optional(
        "--raw 0xHEX",
        "Sign what nobody can read: a digest, or any bytes with an ed25519 key"
    );
    private readonly Option<DerivationPath?> _path = DevicePaths.Option();
    private readonly Option<string?> _tweak = TweakOption.Option();
    private readonly SignatureOutput _output = new();

    protected override async Task<Report> WorkAsync(Invocation run, UserDevice device)
    {
        if (new[] { run.Get(_file), run.Get(_message), run.Get(_raw) }.Count(given => given is not null) != 1)
            throw CommandEndedException.Usage("give one of FILE, --message and --raw");
        if (IsProposed(run) && _output.All.Any(run.IsGiven))
            throw CommandEndedException.Usage("--propose signs nothing yet", "give --out and --record to 'vaultgrid device send'");
        var key = await FindAsync(run, device, _key);
        var (algorithm, content, from) = Read(run, key);
        var path = DevicePaths.Of(key, run.Get(_path), isPsbt: algorithm == SigningAlgorithm.BitcoinTransaction);
        if (
            key.View.Algorithm == SigningAlgorithm.EcdsaSecp256k1
            && from is { } sender
            && sender != EthereumAddress.Of((await DeriveAsync(path)).PublicKey)
        )
            throw CommandEndedException.Usage($"the transaction is from {sender}, which is not the account at {path}");

        var account = SigningSubject.Document.HasAccount(algorithm)
            ? await DeriveAsync(new DerivationPath(path.Steps[..Math.Min(path.Depth, DevicePaths.AccountDepth)]))
            : null;
        var command = new UserCommand.Sign(
            key.View.Name,
            new Signable(algorithm, path, content, account, TweakOption.Read(run.Get(_tweak), algorithm))
        );
        if (key.View.IsShared && ShareSchemes.Misfit(key.View, command.Subject) is { } misfit)
            throw CommandEndedException.Refused(misfit);
        _output.Check(run, command);
        return await InstructAsync(run, device, command, key.Nodes, _output);

        Task<ExtendedPublicKey> DeriveAsync(DerivationPath at) => device.DeriveAsync(key, at, run.Cancellation).OrEnd();
    }

    private (SigningAlgorithm Algorithm, byte[] Content, EthereumAddress? From) Read(Invocation run, RemoteKey key)
    {
        if (run.Get(_raw) is { } hex)
            return (run.IsGiven(_tweak) ? SigningAlgorithm.Taproot : key.View.Algorithm, DeviceRecordCommand.BytesOf(hex, "--raw"), null);
        if (run.Get(_message) is { } text)
        {
            var usual = BitcoinAccount.TypeOf(DevicePaths.Of(key, run.Get(_path))) is null
                ? SigningAlgorithm.EthereumMessage
                : SigningAlgorithm.BitcoinMessage;
            return (key.View.Algorithm == SigningAlgorithm.Ed25519 ? SigningAlgorithm.Ed25519 : usual, Encoding.UTF8.GetBytes(text), null);
        }

        var file = run.Get(_file)!;
        var bytes = PsbtFile.Load(file);
        if (PsbtFile.Is(bytes))
            return (SigningAlgorithm.BitcoinTransaction, PsbtFile.Read(bytes, file).ToBytes(), null);
        var utf8 = SavedText.ToUtf8(bytes);
        if (TypedDataFile.Is(utf8))
        {
            var data = TypedDataFile.Read(run, utf8, file);
            return (SigningAlgorithm.EthereumTypedData, data.Document.ToArray(), data.Account);
        }

        var (transaction, from) = TransactionFile.Read(utf8, file);
        return (SigningAlgorithm.EthereumTransaction, transaction.EncodeUnsigned(), from);
    }
}
