namespace VaultGrid.Testing;

/// <summary>Puts a test into <c>make test</c> although it starts processes. Tests that start none are there without a label.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class QuickAttribute : Attribute;
