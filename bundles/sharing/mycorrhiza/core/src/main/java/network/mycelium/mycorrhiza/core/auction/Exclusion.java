package network.mycelium.mycorrhiza.core.auction;

import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import network.mycelium.mycorrhiza.core.calendar.Hours;
import network.mycelium.mycorrhiza.market.OfferTerms;
import network.mycelium.mycorrhiza.market.Price;
import network.mycelium.mycorrhiza.market.ResourceRequest;

/// Why an offer cannot serve a request. An offer is counted under the first reason that applies.
public enum Exclusion {
    /// The offer has fewer CPUs than requested.
    CPUS(true, "has too few CPUs", "have too few CPUs"),
    /// The offer has less memory than requested.
    MEMORY(true, "has too little memory", "have too little memory"),
    /// The offer has less disk space than requested.
    DISK(true, "has too little disk space", "have too little disk space"),
    /// The offer has fewer GPUs than requested.
    GPUS(true, "has too few GPUs", "have too few GPUs"),
    /// The offer has fewer job slots than requested.
    SLOTS(true, "has too few job slots", "have too few job slots"),
    /// The offer lacks a requested label.
    LABELS(true, "lacks a label", "lack a label"),
    /// The request names other providers.
    NOT_ACCEPTED(true, "is not accepted", "are not accepted"),
    /// The request excludes the provider. It does not say whether a user or a trust score chose that.
    DISTRUSTED(true, "is avoided (by --avoid or for low trust)", "are avoided (by --avoid or for low trust)"),
    /// The daily hours are shorter than the duration.
    HOURS(true, "is shared for too few hours", "are shared for too few hours"),
    /// The price is above the limit.
    PRICE(false, "costs more than", "cost more than"),
    /// The owner paused sharing.
    PAUSED(false, "is paused", "are paused"),
    /// Other programs use the node.
    NOT_IDLE(false, "is not idle", "are not idle"),
    /// The node runs on battery.
    ON_BATTERY(false, "is on battery", "are on battery"),
    /// The node is in maintenance.
    MAINTENANCE(false, "is in maintenance", "are in maintenance"),
    /// The provider recently refused this request, or a grant between the two members broke.
    REFUSED(false, "is skipped after a refusal or a broken grant", "are skipped after a refusal or a broken grant"),
    /// Other workloads use the capacity until an unknown time.
    IN_USE(false, "is used by other workloads", "are used by other workloads"),
    /// The earliest window starts after the deadline.
    DEADLINE(false, "is not free before the deadline", "are not free before the deadline");

    private final boolean permanent;
    private final String singular;
    private final String plural;

    Exclusion(boolean permanent, String singular, String plural) {
        this.permanent = permanent;
        this.singular = singular;
        this.plural = plural;
    }

    /// Whether waiting cannot help. A price limit is a decision to wait for a lower price, so it is not permanent.
    public boolean isPermanent() {
        return permanent;
    }

    String text(int count, Price limit) {
        return count + " " + (count == 1 ? singular : plural) + (this == PRICE ? " " + limit : "");
    }

    /// The first reason that does not depend on the offer's calendar.
    static Optional<Exclusion> of(WaitingRequest waiting, Offer offer, Instant now) {
        return Arrays.stream(values())
                .filter(reason -> reason.applies(waiting, offer, now))
                .findFirst();
    }

    private boolean applies(WaitingRequest waiting, Offer offer, Instant now) {
        ResourceRequest request = waiting.request();
        OfferTerms terms = offer.terms();
        return switch (this) {
            case CPUS -> request.amounts().milliCpus() > terms.amounts().milliCpus();
            case MEMORY -> request.amounts().memoryBytes() > terms.amounts().memoryBytes();
            case DISK -> request.amounts().diskBytes() > terms.amounts().diskBytes();
            case GPUS -> request.amounts().gpus() > terms.amounts().gpus();
            case SLOTS -> request.amounts().slots() > terms.amounts().slots();
            case LABELS -> !request.selector().acceptsLabels(terms.labels());
            case NOT_ACCEPTED ->
                !request.accepted().isEmpty() && !request.accepted().contains(offer.provider());
            case DISTRUSTED -> request.distrusted().contains(offer.provider());
            case HOURS ->
                Hours.earliestStart(terms.hours(), now, request.duration()).isEmpty();
            case PRICE -> terms.price().compareTo(request.maxPrice()) > 0;
            case PAUSED -> offer.status() == Offer.Status.PAUSED;
            case NOT_IDLE -> offer.status() == Offer.Status.NOT_IDLE;
            case ON_BATTERY -> offer.status() == Offer.Status.ON_BATTERY;
            case MAINTENANCE -> offer.status() == Offer.Status.MAINTENANCE;
            case REFUSED -> waiting.refusedBy().contains(offer.provider());
            case IN_USE -> !request.amounts().fitsIn(terms.amounts().minus(offer.inUse()));
            case DEADLINE -> false;
        };
    }
}
