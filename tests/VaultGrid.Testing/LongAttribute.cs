namespace VaultGrid.Testing;

/// <summary>Leaves long tables and explorations to <c>make test-grids</c>, although they start no process.</summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
public sealed class LongAttribute : Attribute;
