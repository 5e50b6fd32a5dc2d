namespace VaultGrid.Model.Tee;

/// <summary>Intel's description of its quoting enclave (QE), with the status of each of its versions.</summary>
internal sealed class QeIdentity : IntelDocument
{
    private readonly byte[] _signer;
    private readonly int _product;
    private readonly MaskedValue _attributes;
    private readonly MaskedValue _miscSelect;
    private readonly Func<int, TcbLevel> _levelOf;

    public QeIdentity(string text, byte[] signature)
        : base(text, signature, version: 2)
    {
        (_signer, _product) = (Json.Hex("mrsigner"), Json.Number("isvprodid"));
        (_attributes, _miscSelect) = (new(Json, "attributes"), new(Json, "miscselect"));
        _levelOf = TcbLevel.BySvn(Json);
    }

    /// <summary>A PCK signs reports of any enclave that may use it, so the QE must be Intel's.</summary>
    public bool Describes(SgxReport qe) =>
        qe.Signer.Span.SequenceEqual(_signer)
        && qe.Product == _product
        && _attributes.Fits(qe.Attributes)
        && _miscSelect.Fits(qe.MiscSelect);

    public TcbLevel LevelOf(SgxReport qe) => _levelOf(qe.Svn);
}
