using System.Security.Cryptography;
using VaultGrid.Cli.Files;
using VaultGrid.Dealing;

namespace VaultGrid.Cli.Threshold;

/// <summary>The options that name an existing key: a file with the key itself, or an account of a BIP-39 mnemonic.</summary>
internal sealed class KeyToImport : OptionGroup
{
    private const string Terminal = "-";

    private static readonly DerivationPath FirstEthereumAccount = DerivationPath.Parse("m/44'/60'/0'").Value;

    private readonly Option<string?> _key = Inputs.Optional(
        "--import-key FILE",
        "Shard this private key instead of drawing a key: 32 raw bytes, 64 hex digits, PEM, DER or PKCS#12"
    );
    private readonly Option<string?> _mnemonic = Inputs.Optional(
        "--import-mnemonic FILE",
        "Shard an account of the wallet with these English BIP-39 words; - asks for them and their passphrase"
    );
    private readonly Option<DerivationPath?> _account = Inputs.Path(
        "That account's path in the wallet; the account becomes the key's m [default: m/44'/60'/0']",
        "--import-path"
    );
    private readonly Option<string?> _passphrase = Inputs.Optional(
        "--import-passphrase-file FILE",
        "File with the key's passphrase, if the key is encrypted (else asked for), or with the mnemonic's (else the mnemonic has none)"
    );
    private readonly Option<Hash256?> _chainCode = Inputs.Hash(
        "--chain-code",
        "BIP-32 chain code of the key that is imported [default: a random code]"
    );

    /// <summary>Says where the whole key remains after the deal, and what to do about it; null where none is imported.</summary>
    public string? Warning(Invocation run, string done = "all clusters have imported their parts") =>
        run.Get(_mnemonic) is { } mnemonic
            ? $"{NameOf(mnemonic)} still holds the whole key, and the wallet's other accounts, which were NOT imported: "
                + $"move their funds before you destroy every copy of the words, once {done}"
        : run.Get(_key) is { } file
            ? $"{file} still holds the whole key, and so does every copy of it: "
                + $"compare the address or public key with the one that you know, and destroy them only when {done}"
        : null;

    /// <summary>Where the key may sign unless the command says otherwise.</summary>
    public string[] DefaultPaths(Invocation run) =>
        run.Get(_mnemonic) is not null ? ["m/0/*"]
        : run.Get(_key) is not null ? ["m", "m/44/60/*/0/*"]
        : ["m/44/60/*/0/*"];

    /// <summary>The key, which belongs to the caller, or null where none is imported; its chain code, or nothing.</summary>
    public PrivateKey? Read(Invocation run, out byte[] chainCode)
    {
        CheckCombination(run);
        if (run.Get(_mnemonic) is { } mnemonic)
        {
            using var account = ReadAccount(run, mnemonic);
            chainCode = account.ToPublic().ChainCode.ToArray();
            return account.PrivateKey.Clone();
        }

        chainCode = run.Get(_chainCode)?.ToArray() ?? [];
        return run.Get(_key) is { } path ? ReadKey(run, path) : null;
    }

    public bool IsWallet(Invocation run) => run.Get(_mnemonic) is not null;

    /// <summary>The account's path in its wallet; <c>m</c> for a key from a file.</summary>
    public DerivationPath PathInWallet(Invocation run) => IsWallet(run) ? run.Get(_account) ?? FirstEthereumAccount : DerivationPath.Master;

    private void CheckCombination(Invocation run)
    {
        var (hasKey, hasMnemonic) = (run.Get(_key) is not null, run.Get(_mnemonic) is not null);
        if (hasMnemonic && (hasKey || run.Get(_chainCode) is not null))
            throw CommandEndedException.Usage("--import-mnemonic gives key and chain code: leave out --import-key and --chain-code");
        if (!hasMnemonic && run.Get(_account) is not null)
            throw CommandEndedException.Usage("--import-path goes with --import-mnemonic");
        if (!hasMnemonic && !hasKey && (run.Get(_chainCode) is not null || run.Get(_passphrase) is not null))
            throw CommandEndedException.Usage("--chain-code and --import-passphrase-file go with --import-key");
    }

    private PrivateKey ReadKey(Invocation run, string path)
    {
        var bytes = Bytes(path);
        using var passphrase = ExistingKey.IsEncrypted(bytes) ? PassphraseSource.Read(run.Get(_passphrase), $"the key {path}") : null;
        return ExistingKey.Take(bytes, passphrase).OrEnd(path);
    }

    private ExtendedPrivateKey ReadAccount(Invocation run, string path)
    {
        using var words = (path is Terminal ? AskForWords() : ReadWords(path))
            ?? throw CommandEndedException.Usage("the mnemonic is empty");
        using var passphrase =
            run.Get(_passphrase) is { } file ? PassphraseSource.Read(file, "the mnemonic")
            : path is Terminal ? PassphraseSource.Prompt("its passphrase (empty for none): ")
            : null;
        return ExistingWallet.Account(words, passphrase, run.Get(_account) ?? FirstEthereumAccount).OrEnd(NameOf(path));
    }

    private static string NameOf(string mnemonic) => mnemonic is Terminal ? "the mnemonic" : mnemonic;

    private static SecretBytes? AskForWords() =>
        Console.IsInputRedirected
            ? throw CommandEndedException.Usage("--import-mnemonic - needs a terminal to ask on", "give a file with the words")
            : PassphraseSource.Prompt("mnemonic: ");

    private static SecretBytes? ReadWords(string path)
    {
        var bytes = Bytes(path);
        try
        {
            return SavedText.Secret(bytes);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(bytes);
        }
    }

    // Straight into one pinned buffer, which its reader wipes: no stream keeps a copy.
    private static byte[] Bytes(string path)
    {
        if (!File.Exists(path))
            throw CommandEndedException.Usage($"there is no file {path}");
        using var handle = File.OpenHandle(path);
        var length = RandomAccess.GetLength(handle);
        if (length is 0 or > ExistingKey.Limit)
            throw CommandEndedException.Refused(
                new Refusal(RefusalCode.InputMalformed, $"{path} is no key to import: it has {length} bytes")
            );
        var bytes = GC.AllocateArray<byte>((int)length, pinned: true);
        if (RandomAccess.Read(handle, bytes, 0) == bytes.Length)
            return bytes;
        CryptographicOperations.ZeroMemory(bytes);
        throw new IOException($"{path} could not be read whole");
    }
}
