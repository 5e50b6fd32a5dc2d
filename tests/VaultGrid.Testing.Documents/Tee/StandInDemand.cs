using VaultGrid.Model.Tee;

namespace VaultGrid.Testing.Tee;

/// <summary>Clauses of a <see cref="TeeDemand"/> for stand-in machines.</summary>
public static class StandInDemand
{
    /// <summary>The firmware of a new SNP stand-in.</summary>
    public const string Firmware = "snp:firmware=milan:1.2.3.8";

    /// <summary>The test root of a kind.</summary>
    public static string Root(TeeKind kind) =>
        $"{Name(kind)}:root={Hex.Encode((kind == TeeKind.Snp ? StandInMachine.Roots.Amd[0] : StandInMachine.Roots.Intel).Span)}";

    /// <summary>The code that a machine runs now.</summary>
    public static string Code(StandInMachine machine)
    {
        ArgumentNullException.ThrowIfNull(machine);
        var registers = machine.Kind == TeeKind.Tdx ? string.Concat(Enumerable.Repeat($":{Hex.Encode(new byte[48])}", 3)) : "";
        return $"{Name(machine.Kind)}:measurement={Hex.Encode(machine.Measurement)}{registers}";
    }

    /// <summary>A demand that a new stand-in just meets.</summary>
    public static string[] For(StandInMachine machine)
    {
        ArgumentNullException.ThrowIfNull(machine);
        return machine.Kind == TeeKind.Snp ? [Code(machine), Root(machine.Kind), Firmware] : [Code(machine), Root(machine.Kind)];
    }

    private static string Name(TeeKind kind) => kind.ToString().ToLowerInvariant();
}
