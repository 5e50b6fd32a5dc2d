using System.Text.Json;

namespace VaultGrid.Model.Tee;

/// <summary>Intel's levels of firmware for a family of platforms, newest first, and of TDX's modules.</summary>
internal sealed class TcbInfo : IntelDocument
{
    private readonly byte[] _fmspc;
    private readonly byte[] _pceId;
    private readonly Platform[] _platforms;
    private readonly Module? _firstModule;
    private readonly (string Id, Module Module)[] _modules;

    public TcbInfo(string text, byte[] signature)
        : base(text, signature, version: 3)
    {
        Malformed.Unless(Json.Number("tcbType") == 0, "the TCB info compares levels in an unknown way");
        (_fmspc, _pceId) = (Json.Hex("fmspc"), Json.Hex("pceId"));
        _platforms = Json.Items("tcbLevels", level => new Platform(level.GetProperty("tcb"), TcbLevel.Of(level)));
        _firstModule = Json.TryGetProperty("tdxModule", out var module) ? new(module) : null;
        _modules = Json.Items("tdxModuleIdentities", identity => (identity.Text("id"), new Module(identity)));
    }

    public bool IsFor(PckCertificate pck) => _fmspc.SequenceEqual(pck.Fmspc) && _pceId.SequenceEqual(pck.PceId);

    /// <summary>The first level that the machine reaches in every component.</summary>
    /// <param name="pck">The machine's certificate.</param>
    /// <param name="tdx">TEE_TCB_SVN; null for SGX.</param>
    public TcbLevel LevelOf(PckCertificate pck, int[]? tdx = null) =>
        Array.Find(_platforms, platform => platform.IsReachedBy(pck, tdx))?.Level ?? TcbLevel.None;

    /// <summary>The level of a TDX module, whose SVN and major version are the first two components.</summary>
    public TcbLevel LevelOfModule(int[] tdx, ReadOnlyMemory<byte> signer, ReadOnlyMemory<byte> attributes)
    {
        // Version 0 has no levels of its own: the platform's cover it.
        var (svn, version) = (tdx[0], tdx[1]);
        var module =
            version == 0
                ? _firstModule
                : Array.Find(_modules, one => one.Id.Equals($"TDX_{version:X2}", StringComparison.OrdinalIgnoreCase)).Module;
        if (module is null || !signer.Span.SequenceEqual(module.Signer) || !module.Attributes.Fits(attributes))
            return TcbLevel.None;
        return version == 0 ? TcbLevel.UpToDate : module.LevelOf(svn);
    }

    private sealed class Module(JsonElement json)
    {
        public byte[] Signer { get; } = json.Hex("mrsigner");

        public MaskedValue Attributes { get; } = new(json, "attributes");

        public Func<int, TcbLevel> LevelOf { get; } = TcbLevel.BySvn(json);
    }

    private sealed class Platform(JsonElement tcb, TcbLevel level)
    {
        private readonly int[] _sgx = tcb.Items("sgxtcbcomponents", component => component.Number("svn"));
        private readonly int[] _tdx = tcb.Items("tdxtcbcomponents", component => component.Number("svn"));
        private readonly int _pceSvn = tcb.Number("pcesvn");

        public TcbLevel Level => level;

        // From version 1 on, a module's own levels judge the first two components.
        public bool IsReachedBy(PckCertificate pck, int[]? tdx) =>
            pck.PceSvn >= _pceSvn
            && Reaches(pck.Components, _sgx, from: 0)
            && (tdx is null || Reaches(tdx, _tdx, from: tdx[1] > 0 ? 2 : 0));

        private static bool Reaches(int[] has, int[] needs, int from) =>
            has.Length == needs.Length && has.Zip(needs).Skip(from).All(svn => svn.First >= svn.Second);
    }
}
