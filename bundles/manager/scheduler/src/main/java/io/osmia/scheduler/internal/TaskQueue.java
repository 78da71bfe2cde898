package io.osmia.scheduler.internal;

import io.osmia.scheduler.internal.preemption.Priorities;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The tasks that wait for a node, by group, in order of priority and then of arrival. A group is due for placement when a task has joined it
 * or the cluster has changed.
 */
final class TaskQueue {

    /** A task that waits, with its neighbours in the group. */
    private static final class Waiting {
        private Task task;
        private final Members group;
        private @Nullable Waiting before;
        private @Nullable Waiting after;

        Waiting(Task task, Members group) {
            this.task = task;
            this.group = group;
        }
    }

    /**
     * The tasks of one group, as a linked list: there may be a million groups of one task, and a map for each would
     * take too much memory.
     */
    private static final class Members {
        private final GroupKey key;
        private @Nullable Waiting first;
        private @Nullable Waiting last;
        private int size;
        private boolean due;

        Members(GroupKey key) {
            this.key = key;
        }

        void add(Waiting newest) {
            newest.before = last;
            if (last == null) {
                first = newest;
            } else {
                last.after = newest;
            }
            last = newest;
            size++;
        }

        void remove(Waiting member) {
            if (member.before == null) {
                first = member.after;
            } else {
                member.before.after = member.after;
            }
            if (member.after == null) {
                last = member.before;
            } else {
                member.after.before = member.before;
            }
            size--;
        }

        List<Task> tasks() {
            List<Task> tasks = new ArrayList<>(size);
            for (Waiting member = first; member != null; member = member.after) {
                tasks.add(member.task);
            }
            return tasks;
        }
    }

    private final Map<String, Waiting> tasks = new HashMap<>();
    private final Map<GroupKey, Members> groups = new LinkedHashMap<>();
    /** The due groups by priority, the highest first. May also hold groups that have become empty since. */
    private final SortedMap<Integer, Queue<Members>> marked = new TreeMap<>(Comparator.reverseOrder());
    private final Priorities priorities;
    private int due;

    TaskQueue(Priorities priorities) {
        this.priorities = priorities;
    }

    boolean isEmpty() {
        return tasks.isEmpty();
    }

    @Nullable
    Task get(String taskId) {
        @Nullable Waiting waiting = tasks.get(taskId);
        return waiting == null ? null : waiting.task;
    }

    /** Adds or updates the task, and makes its group due. */
    void put(Task task) {
        mark(add(task));
    }

    private void mark(Members group) {
        if (!group.due) {
            group.due = true;
            marked.computeIfAbsent(priorities.of(group.key.serviceId()), _ -> new ArrayDeque<>()).add(group);
            due++;
        }
    }

    /** Adds or updates the task without making its group due. */
    void keep(Task task) {
        add(task);
    }

    private Members add(Task task) {
        GroupKey key = GroupKey.of(task);
        @Nullable Waiting former = tasks.get(task.getId());
        if (former != null && former.group.key.equals(key)) {
            former.task = task;
            return former.group;
        }
        if (former != null) {
            leave(former);
        }
        Members group = groups.computeIfAbsent(key, Members::new);
        Waiting newest = new Waiting(task, group);
        tasks.put(task.getId(), newest);
        group.add(newest);
        return group;
    }

    void remove(String taskId) {
        @Nullable Waiting waiting = tasks.remove(taskId);
        if (waiting != null) {
            leave(waiting);
        }
    }

    private void leave(Waiting waiting) {
        Members group = waiting.group;
        group.remove(waiting);
        if (group.size == 0) {
            groups.remove(group.key);
            if (group.due) {
                group.due = false;
                due--;
            }
        }
    }

    /** Makes every group due. */
    void allDue() {
        if (due < groups.size()) { // each task that ends calls this, and thousands may end at once
            groups.values().forEach(this::mark);
        }
    }

    /** Makes every group due with its present priority. */
    void reorder() {
        marked.clear();
        due = 0;
        groups.values().forEach(group -> group.due = false);
        allDue();
    }

    /** Makes the groups of a service due. */
    void due(String serviceId) {
        groups.values().stream().filter(group -> group.key.serviceId().equals(serviceId)).forEach(this::mark);
    }

    boolean anyDue() {
        return due > 0;
    }

    /** The first due groups by their priorities, each with all its tasks; they are not due any more. */
    SortedMap<Integer, List<List<Task>>> takeDue(int most) {
        SortedMap<Integer, List<List<Task>>> taken = new TreeMap<>();
        int left = most;
        for (Map.Entry<Integer, Queue<Members>> level : marked.entrySet()) {
            List<List<Task>> some = takeDue(level.getValue(), left);
            taken.put(level.getKey(), some);
            left -= some.size();
        }
        marked.values().removeIf(Queue::isEmpty);
        return taken;
    }

    private List<List<Task>> takeDue(Queue<Members> level, int most) {
        List<List<Task>> taken = new ArrayList<>(Math.min(level.size(), most));
        while (taken.size() < most && !level.isEmpty()) {
            Members group = level.remove();
            if (group.due) {
                group.due = false;
                due--;
                taken.add(group.tasks());
            }
        }
        return taken;
    }

    void clear() {
        tasks.clear();
        groups.clear();
        marked.clear();
        due = 0;
    }
}
