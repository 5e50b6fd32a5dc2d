using System.Security.Cryptography;
using VaultGrid.Cli.Hsm;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

/// <summary>The data to sign on the command line: a message, a digest, a transaction or a PSBT.</summary>
internal sealed class SignInputOptions : OptionGroup
{
    private readonly MessageInput _message = new();
    private readonly Option<Hash256?> _digest = Inputs.Hash("--digest", "A digest for ECDSA or RSA; of a message they sign the SHA-256");
    private readonly Option<string?> _transaction = Inputs.Optional("--transaction FILE", $"A transaction: {AnyTransactionFile.Forms}");
    private readonly Option<string?> _psbt = Inputs.Optional("--psbt FILE", "A PSBT; --path is that of the paying account");
    private readonly Option<string?> _algorithm = Inputs
        .Optional("--algorithm", "How the input is signed [default: the one of the key's algorithms that fits]")
        .Among([.. KeyAlgorithm.All.Select(algorithm => algorithm.Name)]);
    private readonly Option<DerivationPath?> _path = Inputs.Path(
        "Path of the account that signs [default: m, the key itself; for Solana and Tron the first account]"
    );
    private readonly Option<string?> _tweak = TweakOption.Option();
    private readonly Option<DerivationPath?> _payeePath = PayeePathOption.Option();
    private readonly SolanaOptions _solana = new();
    private readonly Option<bool> _otherAccount = Inputs.Flag(
        "--other-account",
        "Tron: sign for another account, which has given its owner permission to the account at --path"
    );

    private IEnumerable<Option> Sources => [.. _message.All, _digest, _transaction, _psbt];

    public Option Path => _path;

    /// <summary>The option that means something only to a key's rules.</summary>
    public Option PayeePath => _payeePath;

    /// <summary>Ends the command unless one thing to sign is given.</summary>
    /// <param name="run">The command's run.</param>
    /// <param name="instead">An option of the command that takes the place of all of them.</param>
    public void Check(Invocation run, Option? instead = null)
    {
        if (Sources.Count(run.IsGiven) == 1)
            return;
        var names = string.Join(", ", Sources.Select(option => option.Name));
        throw CommandEndedException.Usage($"give exactly one of {names}{(instead is null ? "" : $", or {instead.Name}")}");
    }

    public SignInput Read(Invocation run, KeyDescription key)
    {
        var file = run.Get(_transaction) is { } path ? AnyTransactionFile.Load(path) : null;
        var algorithm = KeyAlgorithm.TryParse(run.Get(_algorithm), out var named) ? named : Choose(run, key, file);
        if (!Fits(run, algorithm))
            throw CommandEndedException.Usage($"{algorithm} doesn't sign what {Sources.First(run.IsGiven).Name} gives");
        var data = file?.Read(algorithm.InPolicies!.Value) ?? Data(run, algorithm);
        return new SignInput(algorithm, _solana.AddTo(run, algorithm.InPolicies, data))
        {
            Path = run.Get(_path)
                ?? (algorithm.InPolicies?.Family() as SignOnlyFamily)?.PathOf(0, 0, key.Derivation == KeyDerivation.Hardened)
                ?? DerivationPath.Master,
            PayeePath = run.Get(_payeePath),
            MayBeOfOtherAccount = run.Get(_otherAccount),
            Tweak = TweakOption.Read(run.Get(_tweak), algorithm.InPolicies),
        };
    }

    private static bool TakesDigest(KeyAlgorithm algorithm) => algorithm.SignsDigest || algorithm == KeyAlgorithm.RsaPkcs1;

    private bool Fits(Invocation run, KeyAlgorithm algorithm) =>
        algorithm.InPolicies switch
        {
            { } one when AnyTransactionFile.Algorithms.Contains(one) => run.IsGiven(_transaction),
            SigningAlgorithm.BitcoinTransaction => run.IsGiven(_psbt),
            _ => _message.All.Any(run.IsGiven) || (TakesDigest(algorithm) && run.IsGiven(_digest)),
        };

    private KeyAlgorithm Choose(Invocation run, KeyDescription key, AnyTransactionFile? file)
    {
        // A key's raw algorithm is its first. A copied or dealt key signs a message in ways that mean different things, so it must be told.
        var fitting = key.Algorithms.Where(algorithm => Fits(run, algorithm)).ToList();
        if (file is not null && fitting.Count > 0)
        {
            var found = file.Recognise(fitting is [var only] ? only.InPolicies : null);
            return fitting.Contains(found)
                ? found
                : throw new CommandEndedException(
                    ExitCode.Refused,
                    RefusalCode.PolicyAlgorithm.Name(),
                    $"the transaction takes {found.Name()}, and '{key.Name}' signs with {string.Join(", ", key.Algorithms)}",
                    $"name a key that was created with --algorithm {found.Name()}"
                );
        }

        if (fitting.Count == 1 || (fitting.Count > 1 && key.Custody is KeyCustody.Shared or KeyCustody.Domain))
            return fitting[0];
        if (fitting.Count > 1)
            throw CommandEndedException.Usage(
                $"'{key.Name}' can sign this in several ways: give --algorithm {string.Join(" or ", fitting)}"
            );
        var signs = key.Algorithms.Count == 0 ? "nothing" : $"with {string.Join(", ", key.Algorithms)}";
        throw CommandEndedException.Refused(
            new Refusal(
                RefusalCode.PolicyAlgorithm,
                $"'{key.Name}' doesn't sign what {Sources.First(run.IsGiven).Name} gives: it signs {signs}"
            )
        );
    }

    private byte[] Data(Invocation run, KeyAlgorithm algorithm)
    {
        if (run.Get(_psbt) is { } psbt)
            return PsbtFile.Read(psbt).ToBytes();
        if (!TakesDigest(algorithm))
            return _message.ReadAny(run);
        var digest = (run.Get(_digest) ?? Hash256.Sha256(_message.ReadAny(run))).ToArray();
        return algorithm.SignsDigest ? digest : DigestInfo.Encode(HashAlgorithmName.SHA256, digest);
    }
}
