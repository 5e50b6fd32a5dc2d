using System.Diagnostics.CodeAnalysis;

namespace VaultGrid.Cli.Running;

/// <summary>Arguments and options that are read together. A command that has the group in a field takes them all.</summary>
[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.AllFields)]
internal abstract class OptionGroup
{
    /// <summary>Its arguments and options.</summary>
    public virtual IEnumerable<Symbol> Symbols => DeclaredInputs.Of(this, GetType());

    /// <summary>Its options.</summary>
    public IEnumerable<Option> All => Symbols.OfType<Option>();
}
