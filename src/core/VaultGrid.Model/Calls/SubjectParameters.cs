using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>
/// What stands beside a call that has a document signed which rules can judge (action <see cref="SignParameters.Action"/>): version 2 of
/// <see cref="SignParameters"/>, whose messages nobody can read. Version 3 adds the payee's path, version 4 gaps instead, and version
/// 5 the terms of replacements, with or without gaps. The document itself travels beside them.
/// </summary>
/// <param name="Subject">The document, by its hash.</param>
/// <param name="Path">The account that signs; of a PSBT the account that its inputs belong to.</param>
public sealed record SubjectParameters(SigningSubject.Document Subject, DerivationPath Path)
{
    private const byte Version = 2,
        VersionWithPayee = 3,
        VersionWithGaps = 4,
        VersionWithReplacements = 5;
    private const int NameLimit = 32,
        PathLimit = 256,
        AccountLength = 78;

    /// <summary>As <see cref="SignRequest.Gaps"/>. For fillers alone, the call counts until their end.</summary>
    public NonceGaps? Gaps { get; init; }

    /// <summary>Null where the call covers no replacement. For replacements alone, the call counts until the end of these terms.</summary>
    public ReplacementTerms? Replacements { get; init; }

    /// <summary>True for parameters that say they are of this form.</summary>
    public static bool Is(ReadOnlySpan<byte> bytes) => bytes is [>= Version and <= VersionWithReplacements, ..];

    /// <summary>The exact bytes that travel beside the call.</summary>
    public byte[] ToBytes()
    {
        if ((Gaps is not null || Replacements is not null) && Subject.PayeePath is not null)
            throw new InvalidOperationException("A call with a payee's path names neither gaps nor replacements.");
        var version = this switch
        {
            { Replacements: not null } => VersionWithReplacements,
            { Gaps: not null } => VersionWithGaps,
            { Subject.PayeePath: not null } => VersionWithPayee,
            _ => Version,
        };
        var writer = new WireWriter()
            .U8(version)
            .Text(Subject.Algorithm.Name())
            .Text(Path.ToString())
            .Hash(Subject.Hash)
            .Bytes(Subject.Account?.ToBytes());
        Replacements?.Write(writer).Flag(Gaps is not null);
        return (Subject.PayeePath is { } payee ? writer.Text(payee.ToString()) : Gaps?.Write(writer) ?? writer).ToArray();
    }

    /// <summary>
    /// Reads them; <c>call.malformed</c> for anything but their one encoding. An account stands there for Bitcoin, and only then.
    /// </summary>
    public static Outcome<SubjectParameters> Parse(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        var version = reader.U8();
        if (version is < Version or > VersionWithReplacements)
            reader.Fail($"they are not of version {Version} to {VersionWithReplacements}");
        var (name, path, hash) = (reader.Text(NameLimit), reader.Text(PathLimit), reader.Hash());
        var account = reader.Bytes(AccountLength);
        if (!SigningAlgorithms.TryParse(name, out var algorithm) || algorithm.Family() is null)
            reader.Fail("their algorithm signs no documents");
        if (!DerivationPath.Parse(path).Is(out var signer, out _))
            reader.Fail("their path is none");
        ExtendedPublicKey? named = null;
        if (SigningSubject.Document.HasAccount(algorithm) ? !ExtendedPublicKey.FromBytes(account).Is(out named, out _) : account.Length > 0)
            reader.Fail("their account does not fit the algorithm");
        DerivationPath? payee = null;
        if (
            version == VersionWithPayee
            && !(SignRequest.HasFee(algorithm) && DerivationPath.Parse(reader.Text(PathLimit)).Is(out payee, out _))
        )
            reader.Fail("their payee is no path, or they sign no transaction");
        var replacements = version == VersionWithReplacements ? ReplacementTerms.Read(ref reader) : null;
        if (replacements is not null && !SignRequest.HasFee(algorithm))
            reader.Fail($"{algorithm.Name()} has no fee");
        var gaps = version == VersionWithGaps || (replacements is not null && reader.Flag()) ? NonceGaps.Take(ref reader) : null;
        if (gaps is not null && algorithm.Form() is not { HasGaps: true })
            reader.Fail($"{algorithm.Name()} has no gaps");
        return reader.End("the call's parameters", out var refusal, RefusalCode.CallMalformed)
            ? new SubjectParameters(new SigningSubject.Document(algorithm, hash, named) { PayeePath = payee }, signer!)
            {
                Gaps = gaps,
                Replacements = replacements,
            }
            : refusal;
    }
}
