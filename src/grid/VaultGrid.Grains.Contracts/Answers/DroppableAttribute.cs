namespace VaultGrid.Grains;

/// <summary>
/// Marks a serialised field that servers of older releases skip, though they refuse any other unknown field. They drop it when they rewrite
/// the row, so the row must be correct without it. Only for nullable members of sealed types without a base type.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class DroppableAttribute : Attribute;
