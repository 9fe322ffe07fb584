package network.mycelium.telemetry.core.detect;

import com.amazon.randomcutforest.RandomCutForest;

/// A random cut forest over the last samples of one series. It finds unusual shapes among usual values.
/// Not thread-safe.
final class Forest {
    private static final int SHINGLE = 8;
    private static final int TREES = 30;
    private static final int POINTS = 256;
    /// The forest's scores are unsteady while it has fewer points.
    private static final int FIRST_SCORE = 128;
    /// The forest adds the sides of a box as floats.
    private static final double LARGEST = 1e30;
    /// The highest score fades by this share with each sample.
    private static final double FADING = 1e-5;
    /// A score is an anomaly if it exceeds the highest by this share.
    private static final double MARGIN = 0.1;

    private final RandomCutForest forest = RandomCutForest.builder()
            .dimensions(SHINGLE)
            .shingleSize(SHINGLE)
            .internalShinglingEnabled(true)
            .numberOfTrees(TREES)
            .sampleSize(POINTS)
            .outputAfter(FIRST_SCORE)
            // A third of the memory, for twice the time.
            .boundingBoxCacheFraction(0)
            .randomSeed(1)
            .build();
    /// The forest gives ordinary points about this score.
    private double highest = 1;

    private int samples;

    boolean isReady() {
        return samples >= Detector.WARM_UP;
    }

    /// How far the forest's score of a sample is beyond its earlier scores, in margins. The forest then learns it.
    double excess(double value) {
        float[] point = {(float) Math.clamp(value, -LARGEST, LARGEST)};
        double score = forest.getAnomalyScore(point);
        forest.update(point);
        double excess = isReady() ? Math.max(0, score / highest - 1) / MARGIN : 0;
        highest = Math.max(Math.max(1, score), highest * (1 - FADING));
        samples = Math.min(samples + 1, Detector.WARM_UP);
        return excess;
    }
}
