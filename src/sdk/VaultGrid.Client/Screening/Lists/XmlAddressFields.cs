using System.Xml;

namespace VaultGrid.Client;

/// <summary>Tells which texts OFAC's XML labels as addresses. Two forms have the label before the value; the advanced has its id.</summary>
internal sealed class XmlAddressFields
{
    private readonly HashSet<string?> _addressTypes = [];
    private string? _definedType;
    private bool _isLabelled;

    public void OnElement(XmlReader reader)
    {
        if (reader.LocalName == "FeatureType")
            _definedType = reader.GetAttribute("ID");
        else if (reader.LocalName == "Feature")
            _isLabelled = _addressTypes.Contains(reader.GetAttribute("FeatureTypeID"));
    }

    /// <summary>Takes each text in turn; true for an address.</summary>
    public bool OnText(string element, string text)
    {
        var isLabel = text.Contains(ListContent.Label, StringComparison.Ordinal);
        if (element == "FeatureType" && isLabel)
            _addressTypes.Add(_definedType);
        else if (element is "idType" or "type")
            _isLabelled = isLabel;
        if (!_isLabelled || element is not ("idNumber" or "value" or "VersionDetail"))
            return false;
        _isLabelled = false;
        return true;
    }
}
