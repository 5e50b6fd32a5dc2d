namespace VaultGrid.Grains;

/// <summary>
/// Marks a stored member that older silos skip, though they refuse any other unknown member. They drop it when they rewrite the row, so the
/// row must be correct without it. Only for nullable members of sealed types without a base type.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class DroppableAttribute : Attribute;
