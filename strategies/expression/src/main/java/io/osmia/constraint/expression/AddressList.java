package io.osmia.constraint.expression;

import java.util.List;

/** Matches an address that is in one of several ranges. */
record AddressList(List<AddressRange> ranges) implements Condition {

    static AddressList of(String list) {
        return new AddressList(
                Alternatives.of(list).stream().map(AddressRange::parse).toList());
    }

    @Override
    public Result check(String value) {
        return AddressRange.address(value)
                .map(address -> Result.of(ranges.stream().anyMatch(range -> range.contains(address))))
                .orElse(Result.UNREADABLE);
    }
}
