package network.mycelium.mycorrhiza.market;

/// What an owner asks for its capacity, as a factor: 1 is the usual price and 0 is free. A price selects among offers.
/// It is not money.
///
/// @param thousandths 0 to 1,000,000
public record Price(long thousandths) implements Comparable<Price> {
    private static final long MAX_THOUSANDTHS = 1_000_000;

    /// The price of an offer that names none.
    public static final Price DEFAULT = new Price(1000);

    /// The highest price, 1,000. As a limit it accepts every offer.
    public static final Price MAX = new Price(MAX_THOUSANDTHS);

    /// @throws IllegalArgumentException if the price is out of range
    public Price {
        Checks.range("price in thousandths", thousandths, MAX_THOUSANDTHS);
    }

    /// Rounds a price to thousandths.
    ///
    /// @throws IllegalArgumentException unless the price is 0 or from 0.001 to 1,000
    public static Price of(double price) {
        return new Price(Checks.thousandths("price", price, MAX_THOUSANDTHS));
    }

    /// The price as a decimal number.
    public double value() {
        return thousandths / 1000.0;
    }

    @Override
    public int compareTo(Price other) {
        return Long.compare(thousandths, other.thousandths);
    }

    /// The shortest decimal form, such as `2.5`.
    @Override
    public String toString() {
        return Checks.decimal(thousandths);
    }
}
